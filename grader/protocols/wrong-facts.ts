import { isEqual, isObject } from '../harness/kernel/plain.ts';
import type { WrongFact } from '../harness/trace/wrong-fact.ts';

/** Attributes a fact to the call whose outcome has this index. An index of -1 leaves the fact unchanged. */
export function attributeToCall(index: number, fact: WrongFact): WrongFact {
  return index < 0 ? fact : { ...fact, call: index + 1 };
}

/** Returns the path to the first field of `expected` that has another value in `actual`. It is empty if there is none. */
export function differingFieldPath(actual: unknown, expected: object): readonly [] | readonly [field: string] {
  if (!isObject(actual)) return [];
  const found = Object.entries(expected).find(([name, value]) => !isEqual(actual[name], value));
  return found ? [found[0]] : [];
}
