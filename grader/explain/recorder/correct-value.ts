import { isObject } from '../../harness/kernel/plain.ts';
import { JAVASCRIPT_ERRORS, type SlipKind } from './javascript-errors.ts';
import type { StatePath } from './state-paths.ts';

/** Replaces the value of one expression whenever it is evaluated, to try the code without a slip. */
export interface Correction {
  readonly kind: SlipKind;
  readonly slot: number;
  readonly operator?: string | undefined;
  /** The slots of the expression's operands. */
  readonly operands?: readonly number[];
  readonly path?: StatePath;
}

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
    const { kind, operator, operands = [], path = [] } = correction;
    const stateValue = path.reduce<unknown>(
      (owner, key) => (isObject(owner) ? Reflect.get(owner, key) : undefined),
      state,
    );
    const inputs = { operator, operands: operands.map((one) => this.#latest.get(one)), stateValue };
    return JAVASCRIPT_ERRORS[kind].slip.correct(value, inputs);
  }
}
