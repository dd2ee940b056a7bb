/** Folds items that differ only in numbers that count up, such as `slot 1`, `slot 2` and `slot 3`. */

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
