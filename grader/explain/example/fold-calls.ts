import { isEqual } from '../../harness/kernel/plain.ts';
import type { Argument, CallParts } from './call-parts.ts';
import { countingPrefix, foldCounting } from './fold-counting.ts';

/** What fits beside a call's number in 80 columns. */
const LINE_LENGTH_MAX = 68;

/** Consecutive calls that one line describes. */
export interface CallRun {
  /** The index of its first call. */
  readonly start: number;
  readonly length: number;
  readonly text: string;
}

/**
 * Describes calls in few lines. A line covers calls that differ only in their sender, or in numbers that count up. The
 * calls for which `startsLine` holds are not joined to earlier ones.
 */
export function foldCalls(calls: readonly CallParts[], startsLine: (index: number) => boolean): readonly CallRun[] {
  const runs: CallRun[] = [];
  for (let start = 0; start < calls.length; start += runs.at(-1)?.length ?? 1) {
    const first = calls[start] as CallParts;
    const alike = takeWhile(
      calls.slice(start),
      ({ name, on, remark }, i) =>
        name === first.name && on === first.on && remark === first.remark && (i === 0 || !startsLine(start + i)),
    );
    const repeated = takeWhile(
      alike,
      ({ args, from }) => looksAlike(args, first.args) && (from === undefined) === (first.from === undefined),
    );
    // Counting hides values, and the failure is about the last call.
    const counted = countingPrefix(
      takeWhile(alike, ({ from }, i) => from === first.from && start + i < calls.length - 1).map(shownArgumentsOf),
    );
    const text =
      counted.length > 0
        ? callText(first, foldCounting(counted)) + sendersOf([first])
        : withArguments(first, calls, start) + sendersOf(repeated);
    runs.push({ start, length: counted.length || repeated.length, text: text + first.remark });
  }
  return runs;
}

/** Leaves out the fields that have one value in all the calls, once an earlier line has shown them. */
function withArguments(call: CallParts, calls: readonly CallParts[], index: number): string {
  const isKnown = ({ field, text }: Argument): boolean => {
    const textIn = ({ args }: CallParts): string | undefined => args.find((arg) => arg.field === field)?.text;
    return (
      field !== undefined &&
      calls.slice(0, index).some((other) => textIn(other) === text) &&
      calls.every((other) => textIn(other) === text || (textIn(other) === undefined && other.name !== call.name))
    );
  };
  const whole = callText(call, textsOf(call));
  const fresh = textsOf({ ...call, args: call.args.filter((arg) => !isKnown(arg)) });
  if (call.isSigned) return fresh.length === 0 ? call.name : callText(call, fresh);
  return (whole + sendersOf([call])).length <= LINE_LENGTH_MAX || fresh.length === call.args.length
    ? whole
    : callText(call, [...fresh, fresh.length === 0 ? 'as before' : 'the rest as before']);
}

function callText({ name, on }: CallParts, texts: readonly string[]): string {
  return on === undefined ? `${name}(${texts.join(', ')})` : `${name}(${on}, {${texts.join(', ')}})`;
}

function shownArgumentsOf({ args }: CallParts): readonly Argument[] {
  return args.filter(({ isImplied }) => !isImplied);
}

function textsOf(call: CallParts): readonly string[] {
  return shownArgumentsOf(call).map(({ text }) => text);
}

function looksAlike(one: readonly Argument[], other: readonly Argument[]): boolean {
  const [texts, otherTexts] = [one, other].map((args) => args.map(({ text }) => text));
  return isEqual(texts, otherTexts);
}

function sendersOf(calls: readonly CallParts[]): string {
  const senders = calls.flatMap(({ from }) => from ?? []);
  if (new Set(senders).size > 1) return ` from ${senders.join(', ')}`;
  const times = calls.length === 1 ? '' : calls.length === 2 ? ', twice' : `, ${calls.length} times`;
  return (senders.length === 0 ? '' : ` from ${senders[0]}`) + times;
}

function takeWhile<Item>(items: readonly Item[], holds: (item: Item, index: number) => boolean): readonly Item[] {
  const end = items.findIndex((item, i) => !holds(item, i));
  return end < 0 ? items : items.slice(0, end);
}
