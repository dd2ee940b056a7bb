import { countRepeats } from '../../base/count-repeats.ts';
import { valueAt } from '../../harness/cluster/script-step.ts';
import { isRecord } from '../../harness/kernel/plain.ts';
import type { Message } from '../../harness/node/node.ts';
import { describeSide, differencesOf } from '../../harness/protocol/value-differences.ts';
import { isSigned, notationOf, valueText } from '../../harness/protocol/value-text.ts';
import { simulatedSigner } from '../../harness/signing/simulated-crypto.ts';
import { describeMessage } from '../transcript/describe.ts';
import { adapterOf } from '../../harness/protocol/registry.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import type { Call } from '../../harness/suite/fixture.ts';
import { Placeholder, type CallOutcome, type Row } from '../../harness/suite/row.ts';
import type { LogRow } from '../transcript/event-log.ts';
import type { Part } from './fold-counting.ts';

/** Describes a row in full. */
export function describeRow(original: Row): readonly LogRow[] {
  if (original.shown) return original.shown.map((line) => (typeof line === 'string' ? { text: line } : line));
  const row = withExplicitArguments(original);
  const fields = describeFields(row.state ?? {});
  const distinctions = distinctionsOf(row.calls);
  return [
    ...(fields === '' ? [] : [`${row.self ?? 'S1'} with ${fields}`]),
    ...row.calls.flatMap((call, i) => [
      ...(call.sets ? [`meanwhile ${describeFields(call.sets)}`] : []),
      `${row.calls.length > 1 ? `${i + 1}. ` : ''}${describeCall(call)}${distinctions[i]}${interruptionAt(row, i)}`,
    ]),
  ].map((text) => ({ text }));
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
  const texts = describeArguments(call).map(({ text }) => text);
  return `${call.call}(${texts.join(', ')})`;
}

export function describeArguments({ on, ...call }: Call): readonly Part[] {
  const { with: input, args, resultOf } = call;
  const words = (text: string): Part => ({ text, value: text });
  const literal = (value: unknown): Part => ({ text: valueText(value), value });
  if (on !== undefined) {
    const isPlainInput = args === undefined && resultOf === undefined && input !== undefined;
    return [words(on), ...(isPlainInput ? [literal(input)] : describeArguments(call))];
  }
  if (args) return args.map((arg) => (arg instanceof Placeholder ? words(arg.text) : literal(arg)));
  const resultIndexes = typeof resultOf === 'number' ? [['', resultOf] as const] : Object.entries(resultOf ?? {});
  const earlier = resultIndexes.map(([name, index]) => ({
    text: `${name} the result of call ${index + 1}`.trim(),
    value: { [name]: index },
  }));
  return [...earlier, { text: describeInput(input), value: input }].filter(({ text }) => text !== '');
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

/** Nobody can count this many equal terms by eye. */
const FOLDED_TERMS_MIN = 10;

/** Lists the terms of entries. Many equal ones become `[1 (20 times) 2]`. */
function describeTerms(entries: readonly { readonly term?: unknown }[]): string {
  const texts = countRepeats(entries.map(({ term }) => term)).flatMap(({ value: term, count }) =>
    typeof term === 'number' && count >= FOLDED_TERMS_MIN
      ? `${term} (${count} times)`
      : Array<string>(count).fill(valueText(term)),
  );
  return `[${texts.join(' ')}]`;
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
