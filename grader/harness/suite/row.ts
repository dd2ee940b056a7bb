import { canonicalText, isRecord } from '../kernel/plain.ts';
import type { Message } from '../node/node.ts';
import { describeMessage } from '../telling/describe.ts';
import type { Departure } from '../trace/events.ts';
import type { Call } from './bench.ts';
import type { Made } from './holder.ts';
import type { Facts } from './mismatch.ts';

/** Stands in a row for what whoever holds the code makes of it: it can't cross as it is. */
export class Stand {
  readonly of: Made;
  /** What it is called in a failing row. */
  readonly text: string;

  constructor(of: Made, text: string) {
    this.of = of;
    this.text = text;
  }
}

/** A function given by its values: `lookup([0, 1, 1])` answers 0 at 0, 1 at 1 and 2, and undefined elsewhere. */
export function lookup<T>(values: readonly T[]): (index: number) => T | undefined {
  return new Stand({ kind: 'lookup', values }, `${canonicalText(values)} by index`) as unknown as (
    index: number,
  ) => T | undefined;
}

/** What a call did, as plain data. */
export interface CallOutcome<State extends object = object> {
  /** What it returned, or what its promise resolved to. */
  readonly result: unknown;
  readonly state: State;
  /** What left the node, in order. */
  readonly effects: readonly Departure[];
}

/** The outcomes of a row's calls, and what they printed. */
export interface RowOutcome {
  readonly calls: readonly CallOutcome[];
  readonly output: readonly string[];
}

/** One example: what goes in, and what must come out. */
export interface Row<State extends object = object> {
  readonly name: string;
  /** Stable labels by which mistakes select rows. A tag that only one row has serves as its id. */
  readonly tags?: readonly string[];
  /** The parameters of a generated row, for mistakes that compute with them. */
  readonly inputs?: Facts;
  /** Fields of the state that differ from a fresh server's. Absent for pure functions. */
  readonly state?: Partial<State>;
  /** This server and its peers; S1 of five unless given. */
  readonly self?: string;
  readonly servers?: readonly string[];
  /** To whom else a server may send; nobody unless given. */
  readonly clients?: readonly string[];
  /** Calls in order, on the same state. */
  readonly calls: readonly Call[];
  /** Fields that the last call's result, or the state after it, must have; others are free. */
  readonly returns?: unknown;
  readonly leaves?: Partial<State>;
  /** Checks the outcomes of all calls. Returns undefined to pass, or a message, to which `mismatch` can add data. */
  judge?(outcomes: readonly CallOutcome<State>[]): string | undefined;
  /** Why the rule wants it so; shown when the row fails. */
  readonly because: string;
  /** Lines to show in the place of the calls, where these are long or say little. */
  readonly shown?: readonly string[];
}

/** Returns the row with one or more tags added. */
export function tagged<State extends object>(tags: string | readonly string[], row: Row<State>): Row<State> {
  return { ...row, tags: (row.tags ?? []).concat(tags) };
}

export function describeRow(row: Row): string[] {
  if (row.shown) return [...row.shown];
  const state = describeFields(row.state ?? {});
  const lines = state === '' ? [] : [`${row.self ?? 'S1'} with ${state}`];
  const callLines = row.calls.flatMap((call, i) => {
    const isEarly = row.calls[i - 1]?.timers !== undefined;
    return [
      ...(call.sets ? [`meanwhile ${describeFields(call.sets)}`] : []),
      `${describeCall(row, call)}${isEarly ? ', before that is done' : ''}`,
    ];
  });
  return [...lines, ...callLines];
}

export function describeCall(row: Row, { call, with: input, args, resultOf }: Call): string {
  const places = typeof resultOf === 'number' ? [['', resultOf] as const] : Object.entries(resultOf ?? {});
  const earlier = places.map(([name, place]) => `${name} the result of ${row.calls[place]?.call ?? '?'}`.trim());
  const given = args
    ? args.map((arg) => (arg instanceof Stand ? arg.text : canonicalText(arg)))
    : [...earlier, describeInput(input)].filter((text) => text !== '');
  return `${call}(${given.join(', ')})`;
}

/** So much of a field is shown; a whole machine says less than its beginning. */
const FIELD_TEXT_MAX = 80;

function describeFields(fields: object): string {
  return Object.entries(fields)
    .map(([field, value]) => `${field} ${clipped(canonicalText(field === 'log' ? termsOf(value) : value))}`)
    .join(', ');
}

function clipped(text: string): string {
  return text.length > FIELD_TEXT_MAX ? `${text.slice(0, FIELD_TEXT_MAX - 1)}…` : text;
}

function termsOf(log: unknown): unknown {
  return Array.isArray(log) ? log.map((entry: { term?: unknown }) => entry.term) : log;
}

function describeInput(input: unknown): string {
  if (input === undefined) return '';
  if (typeof input !== 'object' || input === null) return canonicalText(input);
  // Of a signed message the signature tells nobody anything.
  if ('signature' in input && 'type' in input) return describeMessage(input as Message);
  return Object.entries(input)
    .map(([name, value]) => `${name} ${describeField(name, value)}`)
    .join(', ');
}

function describeField(name: string, value: unknown): string {
  if (value instanceof Stand) return value.text;
  // An answered request reads as in a schedule.
  if (name === 'request' && isRecord(value) && typeof value['type'] === 'string')
    return describeMessage(value as unknown as Message);
  return canonicalText(name === 'entries' ? termsOf(value) : value);
}
