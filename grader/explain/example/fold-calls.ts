import { isEqual } from '../../harness/kernel/plain.ts';
import type { Argument, CallParts } from './call-parts.ts';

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
      ({ args, from }) => isEqual(args, first.args) && (from === undefined) === (first.from === undefined),
    );
    // Counting hides values, and the failure is about the last call.
    const counted = countingPrefix(
      takeWhile(alike, ({ from }, i) => from === first.from && start + i < calls.length - 1).map(textsOf),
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

function textsOf({ args }: CallParts): readonly string[] {
  return args.filter(({ isImplied }) => !isImplied).map(({ text }) => text);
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

// The rest folds items that differ only in numbers that count up, such as `slot 1`, `slot 2` and `slot 3`.

/** An item is a list of texts, such as a call's arguments. */
type Item = readonly string[];

const ITEMS_MIN = 3;
const NUMBER = /\d+/g;

/**
 * Returns the first items, as long as each number either stays or grows by one from item to item. Returns none if they
 * are too few, or if the first text that changes isn't just a counter.
 */
export function countingPrefix(items: readonly Item[]): readonly Item[] {
  const [first = [], second = []] = items;
  const counter = first.find((text, i) => text !== second[i]);
  if (counter === undefined || !/^(?:\w+:? )?\d+$/.test(counter)) return [];
  const steps = numbersIn(second).map((number, i) => Number(number !== numbersIn(first)[i]));
  const expectedAt = (position: number): string => {
    let i = 0;
    return first.join('\n').replaceAll(NUMBER, (number) => (steps[i++] ? String(Number(number) + position) : number));
  };
  const end = items.findIndex((item, position) => item.join('\n') !== expectedAt(position));
  const prefix = end < 0 ? items : items.slice(0, end);
  return prefix.length < ITEMS_MIN ? [] : prefix;
}

/** Writes the counter as `slot 1 to 8`, and an ellipsis for the other texts that change with it. */
export function foldCounting(items: readonly Item[]): Item {
  const [first = [], last = []] = [items[0], items.at(-1)];
  const at = first.findIndex((text, i) => text !== last[i]);
  const kept = first.flatMap((text, i) =>
    i === at ? `${text} to ${numbersIn(last.slice(i))[0]}` : text === last[i] ? text : [],
  );
  return kept.length < first.length ? [...kept, '…'] : kept;
}

function numbersIn(item: Item): readonly string[] {
  return item.join('\n').match(NUMBER) ?? [];
}
