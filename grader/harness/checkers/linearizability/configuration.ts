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

/**
 * What is known about a pending operation, packed into one number:
 * - Whether it is *done*: it has been linearized, and its result set holds its one result.
 * - A *result set*: the results it would have at earlier points where it affects nothing after it. It may still be
 *   linearized later instead, so k such operations represent 2^k linearizations.
 * - Whether it is *covered*: it was pending when the last blind operation (such as a write) was linearized, so it may
 *   have taken effect just before that one, which would have hidden its change.
 */
export type Status = number;

/** Two numbers per kind of indefinite operation: how many have not taken effect, and how many of those are covered. */
export type IndefiniteCounts = readonly number[];

/** A compact set of linearizations of the history so far. `Frontier` has an example. */
export interface Configuration {
  /** The id of the state that they all lead to. */
  readonly state: number;
  /** In the order of `Frontier.slots`. */
  readonly statuses: readonly Status[];
  /** In the order of `Frontier.indefiniteKinds`. */
  readonly counts: IndefiniteCounts;
}

const DONE = 1;
const COVERED = 2;
const SET_SHIFT = 2;

/** Not done, not covered and without results. A free slot has this status too. */
export const BLANK: Status = 0;

export function isDone(status: Status): boolean {
  return (status & DONE) !== 0;
}

export function isCovered(status: Status): boolean {
  return (status & COVERED) !== 0;
}

export function resultSetOf(status: Status): number {
  return status >> SET_SHIFT;
}

export function hasResult(status: Status): boolean {
  return resultSetOf(status) !== NO_RESULTS;
}

export function doneWith(set: number): Status {
  return (set << SET_SHIFT) | DONE;
}

export function coveredWith(set: number): Status {
  return (set << SET_SHIFT) | COVERED;
}

export function withResultSet(status: Status, set: number): Status {
  return (set << SET_SHIFT) | (status & (DONE | COVERED));
}

export function statusAt(statuses: readonly Status[], slot: number): Status {
  return defined(statuses[slot], 'a status for each slot');
}

export function withStatus({ state, statuses, counts }: Configuration, slot: number, status: Status): Configuration {
  const copy = statuses.slice();
  copy[slot] = status;
  return { state, statuses: copy, counts };
}

export function unusedCount(counts: IndefiniteCounts, kindIndex: number): number {
  return defined(counts[2 * kindIndex], 'counts for each indefinite kind');
}

export function coveredCount(counts: IndefiniteCounts, kindIndex: number): number {
  return defined(counts[2 * kindIndex + 1], 'counts for each indefinite kind');
}

/** Adds or uses up one indefinite operation. */
export function changeCount(
  counts: IndefiniteCounts,
  kindIndex: number,
  change: 1 | -1,
  isCoveredOne: boolean,
): IndefiniteCounts {
  const copy = counts.slice();
  copy[2 * kindIndex] = unusedCount(counts, kindIndex) + change;
  if (isCoveredOne) copy[2 * kindIndex + 1] = coveredCount(counts, kindIndex) + change;
  return copy;
}

export function withAllCovered(counts: IndefiniteCounts): IndefiniteCounts {
  return counts.map((_, i) => unusedCount(counts, i >> 1));
}

export function withNewKind(counts: IndefiniteCounts): IndefiniteCounts {
  return [...counts, 0, 0];
}

export function withoutKind(counts: IndefiniteCounts, kindIndex: number): IndefiniteCounts {
  return counts.toSpliced(2 * kindIndex, 2);
}

/**
 * Whether every continuation of `b` is also possible from `a`: `a` can still linearize every operation that `b` can,
 * and every operation that is done in `b` can count as done in `a`. This is the search's innermost loop.
 */
export function dominates(a: Configuration, b: Configuration, sets: ResultSets): boolean {
  if (a.state !== b.state) return false;
  // Compare the counts first, because they differ most often.
  for (let i = 0; i < a.counts.length; i++) if ((a.counts[i] as number) < (b.counts[i] as number)) return false;
  for (let slot = 0; slot < a.statuses.length; slot++) {
    if (a.statuses[slot] === b.statuses[slot]) continue;
    const statusA = statusAt(a.statuses, slot);
    const statusB = statusAt(b.statuses, slot);
    if ((isDone(statusA) && !isDone(statusB)) || (isCovered(statusB) && !isCovered(statusA))) return false;
    if (!sets.isSuperset(resultSetOf(statusA), resultSetOf(statusB))) return false;
  }
  return true;
}
