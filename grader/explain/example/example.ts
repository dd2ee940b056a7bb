import type { StoredNames } from '../../explain/diagram/value-names.ts';
import { isEqual, isObject, isRecord } from '../../harness/kernel/plain.ts';
import { abridgedValue, valueText } from '../../harness/protocol/value-text.ts';
import type { FailedRowCase, Focus } from '../../harness/suite/failed-case.ts';
import type { ShownLine } from '../../harness/suite/problem.ts';
import type { DescribedRow, ExampleLine } from '../failure.ts';
import { timeColumn } from '../transcript/event-log.ts';
import { readableText } from '../transcript/quoted-values.ts';
import { partsOf } from './call-parts.ts';
import { foldCalls } from './fold-calls.ts';
import { countingPrefix, foldCounting } from './fold-counting.ts';
import { renamerOf, digestNamesOf } from './digest-names.ts';
import type { Call } from '../../harness/suite/fixture.ts';
import {
  describeStateField,
  distinctionsOf,
  interruptionAt,
  withExplicitArguments,
  describeRow,
} from './describe-row.ts';
import type { CallOutcome, Row } from '../../harness/suite/row.ts';
import type { WrongStep } from '../../harness/suite/steps.ts';

/** A longer field of the state is folded, if its entries allow that. */
const FIELD_LENGTH_MAX = 100;
/** More commands would not be read. */
const COMMANDS_MAX = 8;

/** What the rest of the report says about the failure. */
interface Context {
  readonly got?: string | undefined;
  readonly valueNames?: StoredNames;
}

/** Describes a failed row in full and, if it is a table's, as an example. */
export function describeFailedRow({ row, table }: FailedRowCase, got: string | undefined): DescribedRow {
  const eventLog = describeRow(row);
  if (!table) return { eventLog };
  const valueNames = digestNamesOf(row, table.outcomes, table.rows);
  const rename = renamerOf(valueNames);
  return {
    eventLog: eventLog.map((entry) => ({ ...entry, text: rename(entry.text) })),
    example: exampleOf(row, table.outcomes, table.focus, { got, valueNames }),
    ...(valueNames.length > 0 && { valueNames }),
  };
}

/**
 * Describes a failing row for the short report. It leaves out the calls after the failure, and folds similar calls.
 * `outcomes` are those of the calls that finished.
 */
export function exampleOf(
  original: Row,
  outcomes: readonly CallOutcome[],
  { callNumber, shown = original.shown, wrongStep }: Focus = {},
  { got = '', valueNames }: Context = {},
): readonly ExampleLine[] {
  const rename = renamerOf(valueNames);
  if (shown)
    return linesThrough(shown.map(textOfShownLine), wrongStep).map((text) => ({ text: readableText(rename(text)) }));
  const row = withExplicitArguments(original, outcomes);
  const describeFields = (state: object): readonly { name: string; text: string }[] =>
    Object.entries(state).map(([name, value]) => ({
      name,
      text: rename(`${name} ${foldedField(state, name, value)}`),
    }));
  const calls = row.calls.slice(0, callNumber ?? outcomes.length + 1);
  const changes = calls.map((call, i) => describeFields(changedFields(call, outcomes[i - 1]?.state ?? row.state)));
  const distinctions = distinctionsOf(calls);
  const parts = calls.map((call, i) => {
    const { remark, ...rest } = partsOf(call, distinctions[i] ?? '', rename);
    return { ...rest, remark: remark + interruptionAt(row, i) };
  });
  const abridge = abridgerOf(calls);
  const state = { lead: `${row.self ?? 'S1'} with `, fields: describeFields(row.state ?? {}) };
  return [
    ...(state.fields.length === 0 ? [] : [{ text: state.lead + joinFields(state.fields), state }]),
    ...commandLines(row.state ?? {}, outcomes, got),
    ...foldCalls(parts, (i) => changes[i]?.length !== 0).flatMap(({ start, length, text }) => [
      ...(changes[start]?.length ? [{ text: `meanwhile ${joinFields(changes[start])}` }] : []),
      {
        ...(row.calls.length > 1 && { call: start + 1 }),
        ...(length > 1 && { lastCall: start + length }),
        text: abridge(text),
      },
    ]),
  ];
}

/** Returns a function that abridges the long strings in this data, even where a protocol's notation quotes them. */
function abridgerOf(data: unknown): (text: string) => string {
  const stringsIn = (value: unknown): readonly string[] =>
    isObject(value) ? Object.entries(value).flat().flatMap(stringsIn) : typeof value === 'string' ? [value] : [];
  const long = [...new Set(stringsIn(data))].filter((one) => abridgedValue(one) !== valueText(one));
  return (text) => long.reduce((shown, one) => shown.replaceAll(valueText(one), () => abridgedValue(one)), text);
}

export function joinFields(fields: readonly { readonly text: string }[]): string {
  return fields.map(({ text }) => text).join(', ');
}

function textOfShownLine(line: ShownLine): string {
  return typeof line === 'string' ? line : timeColumn(line.at) + line.text;
}

/** In `shown`, the line that starts with `3. ` describes step 3. */
function linesThrough(shown: readonly string[], step: WrongStep | undefined): readonly string[] {
  const end = step ? shown.findIndex((line) => line.startsWith(`${step.number + 1}. `)) : -1;
  return end < 0 ? shown : shown.slice(0, end);
}

function changedFields({ sets = {} }: Call, before: object = {}): object {
  return Object.fromEntries(
    Object.entries(sets).filter(([field, value]) => !isEqual(value, (before as Record<string, unknown>)[field])),
  );
}

/** Folds a long record of numbered entries, as in `{1 to 8: {n: 1.S2, …}}`. */
function foldedField(state: object, field: string, value: unknown): string {
  const whole = describeStateField(state, field);
  if (whole.length <= FIELD_LENGTH_MAX || !isRecord(value) || !Object.values(value).every(isRecord)) return whole;
  const entries = Object.entries(value).map(([key, entry]) => [
    { text: key, value: Number(key) },
    ...Object.entries(entry as Record<string, unknown>).map(([name, item]) => ({
      text: `${name}: ${valueText(item)}`,
      value: item,
    })),
  ]);
  if (countingPrefix(entries).length < entries.length) return whole;
  const [keys, ...common] = foldCounting(entries);
  return `{${keys}: {${common.join(', ')}}}`;
}

/** A log is shown by its terms. Its commands matter if the failure names one, or a result of applying one. */
function commandLines(state: object, outcomes: readonly CallOutcome[], got: string): readonly ExampleLine[] {
  const { log, lastDiscardedIndex = 0 } = state as { readonly log?: unknown; readonly lastDiscardedIndex?: number };
  if (!Array.isArray(log) || log.length === 0 || log.length > COMMANDS_MAX) return [];
  const commands = log.map((entry: unknown) => (isRecord(entry) ? entry['command'] : undefined));
  if (!commands.every(isRecord)) return [];
  const words = new Set<unknown>(got.split(/\W+/));
  const hasApplied = outcomes.some(({ effects }) => effects.some(({ kind }) => kind === 'apply'));
  if (!commands.some(({ op }) => words.has(op)) && !(hasApplied && words.has('ok'))) return [];
  const texts = commands
    .map((command, i) => `${lastDiscardedIndex + i + 1}: ${valueText(command)}`)
    .map(abridgerOf(commands));
  return [{ text: `${texts.length === 1 ? 'entry' : 'entries'} ${texts.join('; ')}` }];
}
