import { defined } from '../../kernel/invariant.ts';

/** The id of the empty set. */
export const NO_RESULTS = 0;

/**
 * Interns sets of operation results for the linearizability search, so that equal sets have equal ids. Results are
 * given by their ids too.
 */
export class ResultSets {
  readonly #sets: (readonly number[])[] = [[]];
  readonly #ids = new Map<string, number>([['', NO_RESULTS]]);
  /** Cache for `plus`, indexed by set id and then by result id. */
  readonly #plusCache: number[][] = [];

  /** Returns the id of the set with `result` added. */
  plus(set: number, result: number): number {
    const cache = (this.#plusCache[set] ??= []);
    return (cache[result] ??= this.of([...this.items(set), result]));
  }

  /** Whether `set` is a superset of `other`. */
  isSuperset(set: number, other: number): boolean {
    return set === other || this.items(other).every((result) => this.items(set).includes(result));
  }

  items(set: number): readonly number[] {
    return defined(this.#sets[set], 'a result set for each id');
  }

  /** Returns the id of the set of these results. */
  of(results: readonly number[]): number {
    const sorted = [...new Set(results)].sort((a, b) => a - b);
    return this.#ids.getOrInsertComputed(sorted.join(), () => this.#sets.push(sorted) - 1);
  }
}
