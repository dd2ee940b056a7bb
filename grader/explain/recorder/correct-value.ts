import { isEqual, isObject } from '../../harness/kernel/plain.ts';
import type { StatePath } from './state-paths.ts';

/** Replaces the value of one expression whenever it is evaluated, to try the code without a slip. */
export interface Correction {
  readonly slot: number;
  readonly to: keyof typeof CORRECTIONS;
  /** The slots of the expression's operands. */
  readonly operands?: readonly number[];
  readonly path?: StatePath;
}

type Correct = (value: unknown, operands: readonly unknown[], stateValue: unknown) => unknown;

const CORRECTIONS = {
  true: () => true,
  zero: () => 0,
  incremented: (value) => Number(value) + 1,
  decremented: (value) => Number(value) - 1,
  numericOrder: (value) => (Array.isArray(value) ? value.sort((a, b) => Number(a) - Number(b)) : value),
  everyItem: (value) => (Array.isArray(value) ? copyForIteration(value) : value),
  trueIfPresent: (value) => value === 0 || value === '' || value,
  firstIfPresent: (value, [first]) => first ?? value,
  trueIfUndefined: (value, operands) => operands.includes(undefined) || value,
  byContents: (value, [a, b]) => (isObject(a) && a !== b && isEqual(a, b) ? !value : value),
  currentState: (_value, _operands, stateValue) => stateValue,
} satisfies Record<string, Correct>;

/** Applies corrections to the values that the recorder's hook receives. */
export class ValueCorrector {
  readonly #corrections: readonly Correction[];
  readonly #latest = new Map<number, unknown>();

  constructor(corrections: readonly Correction[]) {
    this.#corrections = corrections;
  }

  correct(value: unknown, slot: number, state: object): unknown {
    this.#latest.set(slot, value);
    const correction = this.#corrections.find((one) => one.slot === slot);
    if (!correction) return value;
    const { to, operands = [], path = [] } = correction;
    const stateValue = path.reduce<unknown>(
      (owner, key) => (isObject(owner) ? Reflect.get(owner, key) : undefined),
      state,
    );
    const correct: Correct = CORRECTIONS[to];
    return correct(
      value,
      operands.map((one) => this.#latest.get(one)),
      stateValue,
    );
  }
}

/** Returns a copy to iterate over. Its `forEach` passes each item's current index in the original. */
function copyForIteration(array: readonly unknown[]): readonly unknown[] {
  const items = [...array];
  const forEach = (visit: (item: unknown, index: number, all: readonly unknown[]) => void): void => {
    for (const item of items) visit(item, array.indexOf(item), array);
  };
  return Object.assign(items, { forEach });
}
