import { valueAt } from '../cluster/condition.ts';
import { isRecord } from '../kernel/plain.ts';
import type { Message } from '../node/node.ts';
import { describeSide, differencesOf } from '../protocol/value-differences.ts';
import { isSigned, notationOf, valueText } from '../protocol/value-text.ts';
import { simulatedSigner } from '../signing/simulated.ts';
import { describeMessage, adapterOf } from '../../explain/transcript/describe.ts';
import type { EmittedEffect, StateCopy } from '../trace/events.ts';
import type { Call } from './fixture.ts';
import type { ArgumentSpec } from '../cluster/code-host.ts';
import type { CheckResult, Facts } from './problem.ts';

/**
 * Represents a non-serializable argument in a row (one case of a table-driven test). The process that runs the
 * submission builds the real value from the spec in `of`.
 */
export class Placeholder {
  readonly of: ArgumentSpec;
  /** The text shown for this argument when the row fails. */
  readonly text: string;

  constructor(spec: ArgumentSpec, text: string) {
    this.of = spec;
    this.text = text;
  }
}

/**
 * Defines a function argument by its values: `lookup([0, 1, 1])` returns 0 for 0, 1 for 1 and 2, and undefined
 * otherwise.
 */
export function lookup<T>(values: readonly T[]): (index: number) => T | undefined {
  return new Placeholder({ kind: 'lookup', values }, `${valueText(values)} by index`) as unknown as (
    index: number,
  ) => T | undefined;
}

/** The outcome of one call, as plain data. */
export interface CallOutcome<State extends object = object> {
  /** The returned or resolved value. */
  readonly result: unknown;
  readonly state: State;
  /** The emitted effects, in order. */
  readonly effects: readonly EmittedEffect[];
}

/** The outcomes of a row's calls, and what they printed. */
export interface RowOutcome {
  /** The state before the first call. */
  readonly initialState: object;
  readonly calls: readonly CallOutcome[];
  readonly output: readonly string[];
}

/** The outcome of a step's last call, with the effects of all its calls. */
export interface StepOutcome<State extends object = object> extends CallOutcome<State> {
  /** The state before the step, including the first call's `sets`. */
  readonly before: State;
  /** The outcomes of the row's calls, up to the end of this step. */
  readonly history: readonly CallOutcome<State>[];
}

/** Consecutive calls of a row, and a check of their outcome. */
export interface RowStep<State extends object = object> {
  readonly calls: readonly Call[];
  /** Names the step in a failure message. Defaults to its first call, as in `call 3 (onPromise)`. */
  readonly label?: string;
  check?(outcome: StepOutcome<State>): CheckResult;
}

/** A row is checked several times, so steps whose checks update a shared model must come from a function. */
export type Steps<State extends object = object> = readonly RowStep<State>[] | (() => readonly RowStep<State>[]);

/**
 * One test case of a table: an initial state, calls, and expectations. `table` makes all the calls, and then tests
 * `returns`, `leaves`, `check` and `steps`, in this order.
 */
export interface Row<State extends object = object> {
  readonly name: string;
  /**
   * Stable labels by which the definitions of known learner mistakes select rows. A tag that only one row has serves as
   * its id.
   */
  readonly tags?: readonly string[];
  /** The parameters of a generated row, for use in diagnosing its failure. */
  readonly inputs?: Facts;
  /** Fields of the state that differ from a fresh server's. Absent for pure functions. */
  readonly state?: Partial<State>;
  /** This server's id. Defaults to S1; `servers` defaults to S1 to S5. */
  readonly self?: string;
  readonly servers?: readonly string[];
  /** The clients that the server may send to. Defaults to none. */
  readonly clients?: readonly string[];
  /** Calls in order, on the same state. */
  readonly calls: readonly Call[];
  /**
   * The expected result of the last call; `leaves` is the expected state after it. Fields that are not listed are
   * ignored.
   */
  readonly returns?: unknown;
  readonly leaves?: Partial<State>;
  /** A custom assertion on the outcomes of all calls. */
  check?(outcomes: readonly CallOutcome<State>[]): CheckResult;
  /** Splits `calls` into steps, of which the first wrong one is reported. Set both fields with `inSteps`. */
  readonly steps?: Steps<State>;
  /** The reason for the expectation, shown when the row fails. */
  readonly because: string;
  /**
   * The checks that `because` and the table's rule are about, if not all: `result`, `state` or a field of either, and
   * a problem's kind or one of its details, such as a metric's name. If another check fails, reports show neither.
   */
  readonly explains?: readonly string[];
  /**
   * The reasons for single checks, which replace `because` if that check fails. A key names a check as in `explains`, or
   * by the field or the kind of action in its `wrong`. The first key that fits counts. Ignored if the row has `explains`.
   */
  readonly reasons?: Readonly<Record<string, string>>;
  /** Lines to show instead of the calls, if those are long or uninformative. Start step 3's line with `3. `. */
  readonly shown?: readonly string[];
}

/** The tag that a row gets if one of its calls may begin before an earlier one ends. */
export const OVERLAP_TAG = 'overlapping-calls';

export function tagsOf({ tags = [], calls }: Pick<Row, 'tags' | 'calls'>): readonly string[] {
  const overlaps = calls.slice(0, -1).some(({ timers, defersWrites }) => timers === 0 || defersWrites);
  return overlaps ? [...tags, OVERLAP_TAG] : tags;
}

/** Returns the row with one or more tags added. */
export function tagged<State extends object>(tags: string | readonly string[], row: Row<State>): Row<State> {
  return { ...row, tags: [...new Set((row.tags ?? []).concat(tags))] };
}

/** Describes a row in full. */
export function describeRow(original: Row): string[] {
  if (original.shown) return [...original.shown];
  const row = withExplicitArguments(original);
  const fields = describeFields(row.state ?? {});
  const distinctions = distinctionsOf(row.calls);
  return [
    ...(fields === '' ? [] : [`${row.self ?? 'S1'} with ${fields}`]),
    ...row.calls.flatMap((call, i) => [
      ...(call.sets ? [`meanwhile ${describeFields(call.sets)}`] : []),
      `${row.calls.length > 1 ? `${i + 1}. ` : ''}${describeCall(call)}${distinctions[i]}${interruptionAt(row, i)}`,
    ]),
  ];
}

/**
 * Returns the row for display. If every call passes a short value of the row's own with `on`, those values move from the
 * state into the arguments. Otherwise the calls keep `on`, and show the field by its name.
 */
export function withExplicitArguments(row: Row, outcomes: readonly CallOutcome[] = []): Row {
  const rootOf = (path: string): string => path.split('.')[0] ?? '';
  let given: StateCopy = { ...row.state };
  const passed = row.calls.map(({ on, sets }, i) => {
    given = { ...given, ...sets };
    if (on === undefined || !(rootOf(on) in given)) return undefined;
    // An earlier call may have modified the value.
    const value = valueAt({ ...given, ...outcomes[i - 1]?.state, ...sets }, on);
    return valueText(value).length <= FIELD_TEXT_MAX ? { field: rootOf(on), value } : undefined;
  });
  if (passed.length === 0 || passed.includes(undefined)) return row;
  const otherFields = (fields: object = {}): StateCopy =>
    Object.fromEntries(Object.entries(fields).filter(([name]) => !passed.some((one) => one?.field === name)));
  const calls = row.calls.map(({ on: _on, sets, ...call }, i): Call => ({
    ...call,
    args: [passed[i]?.value, ...(call.args ?? ('with' in call ? [call.with] : []))],
    ...(Object.keys(otherFields(sets)).length > 0 && { sets: otherFields(sets) }),
  }));
  return { ...row, state: otherFields(row.state), calls };
}

/** Returns the words that follow a call that interrupts the previous one. */
export function interruptionAt({ calls }: Row, index: number): string {
  return calls[index - 1]?.timers === undefined ? '' : ', before the previous call finishes';
}

/** If different inputs have the same short form, returns for each call the parts that tell it from the others. */
export function distinctionsOf(calls: readonly Call[]): readonly string[] {
  const texts = calls.map(describeCall);
  return texts.map((text, i) => {
    const parts = calls
      .filter((_, other) => texts[other] === text)
      .flatMap((other) => differencesOf(calls[i]?.with, other.with))
      .map(({ path, got }) => describeSide(path, got));
    return parts.length === 0 ? '' : ` with ${[...new Set(parts)].join(', ')}`;
  });
}

export function describeCall(call: Call): string {
  return `${call.call}(${describeArguments(call).join(', ')})`;
}

export function describeArguments({ on, ...call }: Call): readonly string[] {
  const { with: input, args, resultOf } = call;
  if (on !== undefined) {
    const isPlainInput = args === undefined && resultOf === undefined && input !== undefined;
    return [on, ...(isPlainInput ? [valueText(input)] : describeArguments(call))];
  }
  if (args) return args.map((arg) => (arg instanceof Placeholder ? arg.text : valueText(arg)));
  const resultIndexes = typeof resultOf === 'number' ? [['', resultOf] as const] : Object.entries(resultOf ?? {});
  const earlier = resultIndexes.map(([name, index]) => `${name} the result of call ${index + 1}`.trim());
  return [...earlier, describeInput(input)].filter((text) => text !== '');
}

/** Longer field values, such as a whole state machine, are shown without their innermost levels. */
const FIELD_TEXT_MAX = 140;

function describeFields(state: object): string {
  return Object.keys(state)
    .map((field) => `${field} ${describeStateField(state, field)}`)
    .join(', ');
}

export function describeStateField(state: object, field: string): string {
  const fields = state as StateCopy;
  const value = fields[field];
  if (isSigned(value)) return describeMessage(value);
  if (field === 'log' && Array.isArray(value)) {
    const terms = describeTerms(value);
    return terms.length <= FIELD_TEXT_MAX ? terms : `(length ${value.length})`;
  }
  const fitting = (depth: number): string | undefined => {
    const text = valueText(value, depth);
    return text.length <= FIELD_TEXT_MAX ? text : undefined;
  };
  return (
    fitting(Infinity) ?? shortFormOf(fields, field) ?? fitting(3) ?? fitting(2) ?? fitting(1) ?? valueText(value, 0)
  );
}

function shortFormOf(fields: StateCopy, field: string): string | undefined {
  try {
    const text = adapterOf(fields).value?.(field, fields[field]);
    return text && (text.startsWith('{') ? text : `{${text}}`);
  } catch {
    // A row's state may come from the submission, which can store anything in the field.
    return undefined;
  }
}

/** Lists the terms of entries. Ten or more equal ones, which nobody can count by eye, become `[1 (20 times) 2]`. */
function describeTerms(entries: readonly { readonly term?: unknown }[]): string {
  return `[${entries.map(({ term }) => valueText(term)).join(' ')}]`.replaceAll(
    /\b(\d+)(?: \1\b){9,}/g,
    (run, term: string) => `${term} (${run.split(' ').length} times)`,
  );
}

function describeInput(input: unknown): string {
  if (input === undefined) return '';
  // Use the protocol's format for a signed message, which omits the signature.
  if (isSigned(input))
    return `${describeMessage(input)}${simulatedSigner('').verify(input) ? '' : ', with an invalid signature'}`;
  if (!isRecord(input) || notationOf(input) !== undefined) return valueText(input);
  return Object.entries(input)
    .map(([name, value]) => `${name} ${describeField(name, value)}`)
    .join(', ');
}

/** Formats the value of an input's field. */
export function describeField(name: string, value: unknown): string {
  if (value instanceof Placeholder) return value.text;
  // Format the request that a reply refers to as transcripts do.
  if (name === 'request' && isRecord(value) && typeof value['type'] === 'string')
    return describeMessage(value as unknown as Message);
  return name === 'entries' && Array.isArray(value) ? describeTerms(value) : valueText(value);
}

/** Combines checks into one that returns the first problem found. */
export function allOf<Outcomes>(
  ...checks: readonly ((outcomes: Outcomes) => string | undefined)[]
): (outcomes: Outcomes) => string | undefined;
export function allOf<Outcomes>(
  ...checks: readonly ((outcomes: Outcomes) => CheckResult)[]
): (outcomes: Outcomes) => CheckResult;
export function allOf<Outcomes>(
  ...checks: readonly ((outcomes: Outcomes) => CheckResult)[]
): (outcomes: Outcomes) => CheckResult {
  return (outcomes) => {
    for (const check of checks) {
      const problem = check(outcomes);
      if (problem !== undefined) return problem;
    }
    return undefined;
  };
}
