import { isEqual, isObject } from '../../harness/kernel/plain.ts';

// Folds items that differ only in numbers that count up, such as `slot 1`, `slot 2` and `slot 3`.

/** A part of an item, such as a call's argument. */
export interface Part {
  readonly text: string;
  readonly value: unknown;
}

type Item = readonly Part[];

const ITEMS_MIN = 3;
/** A string in the data may count too, as the keys `k1` and `k2` do. */
const DIGITS = /(\d+)/;

/**
 * Returns the first items, as long as each number either stays or grows by one from item to item. Returns none if they
 * are too few, or if the first part that changes isn't just a counter.
 */
export function countingPrefix(items: readonly Item[]): readonly Item[] {
  const [first = [], second = []] = items;
  const counter = first.find(({ text }, i) => text !== second[i]?.text);
  if (!Number.isInteger(counter?.value)) return [];
  const continues = (item: Item, position: number): boolean =>
    item.length === first.length &&
    first.every(({ text, value }, i) =>
      text === second[i]?.text ? text === item[i]?.text : isCounted(value, second[i]?.value, item[i]?.value, position),
    );
  const end = items.findIndex((item, position) => !continues(item, position));
  const prefix = end < 0 ? items : items.slice(0, end);
  return prefix.length < ITEMS_MIN ? [] : prefix;
}

/** Whether `value` is `first`, with `position` added to each number that changes from `first` to `second`. */
function isCounted(first: unknown, second: unknown, value: unknown, position: number): boolean {
  if (isEqual(first, second)) return isEqual(first, value);
  if (typeof first === 'number') return value === first + position;
  const [members, secondMembers, ownMembers] = [membersOf(first), membersOf(second), membersOf(value)];
  return (
    members.length > 1 &&
    members.length === ownMembers.length &&
    members.every((member, i) => isCounted(member, secondMembers[i], ownMembers[i], position))
  );
}

/** Splits a string into words and numbers, and a collection into keys and values. */
function membersOf(value: unknown): readonly unknown[] {
  if (typeof value === 'string') return value.split(DIGITS).map((piece, i) => (i % 2 === 1 ? Number(piece) : piece));
  return isObject(value) ? Object.entries(value).flat() : [];
}

/** Writes the counter as `slot 1 to 8`, and an ellipsis for the other parts that change with it. */
export function foldCounting(items: readonly Item[]): readonly string[] {
  const [first = [], last = []] = [items[0], items.at(-1)];
  const at = first.findIndex(({ text }, i) => text !== last[i]?.text);
  const kept = first.flatMap(({ text }, i) =>
    i === at ? `${text} to ${String(last[i]?.value)}` : text === last[i]?.text ? text : [],
  );
  return kept.length < first.length ? [...kept, '…'] : kept;
}
