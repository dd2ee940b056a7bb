import type { ResultSets } from './result-sets.ts';

/**
 * A compact set of possible linearizations of the history so far: the state that they lead to, and a status for each
 * pending operation.
 *
 * A status packs three things into one number:
 * - `DONE`: the operation has been linearized, and its result set holds its one result.
 * - A result set: the results it would have at earlier points where it affects nothing after it. It may still be
 *   linearized later instead, so k such operations represent 2^k linearizations.
 * - `COVERED`: it was pending when the last blind operation (such as a write) was linearized. A blind operation hides
 *   any state change just before it, so covered blind operations may have taken effect there, and other covered
 *   operations may have observed them.
 *
 * `spare` holds two numbers per kind of indefinite operation: how many have not taken effect yet, and how many of those
 * are covered.
 */
export interface Configuration {
  readonly state: number;
  readonly statuses: readonly number[];
  readonly spare: readonly number[];
}

export const DONE = 1;
export const COVERED = 2;
const SET_SHIFT = 2;

export function resultSetOf(status: number): number {
  return status >> SET_SHIFT;
}

export function withResultSet(status: number, set: number): number {
  return (set << SET_SHIFT) | (status & (DONE | COVERED));
}

/** Returns the status of a linearized operation, given the id of its result set. */
export function doneWith(set: number): number {
  return (set << SET_SHIFT) | DONE;
}

/**
 * Whether every continuation of `b` is also possible from `a`: `a` can still linearize every operation that `b` can,
 * and every operation that is done in `b` can count as done in `a`.
 */
export function dominates(a: Configuration, b: Configuration, sets: ResultSets): boolean {
  if (a.state !== b.state) return false;
  // Compare `spare` first, because it differs most often.
  for (let i = 0; i < a.spare.length; i++) if ((a.spare[i] as number) < (b.spare[i] as number)) return false;
  for (let i = 0; i < a.statuses.length; i++) {
    const statusA = a.statuses[i] as number;
    const statusB = b.statuses[i] as number;
    if (statusA === statusB) continue;
    if ((statusA & DONE & ~statusB) !== 0 || (statusB & COVERED & ~statusA) !== 0) return false;
    if (!sets.isSuperset(resultSetOf(statusA), resultSetOf(statusB))) return false;
  }
  return true;
}

export function withStatus(statuses: readonly number[], slot: number, status: number): number[] {
  const copy = statuses.slice();
  copy[slot] = status;
  return copy;
}

export function clearSlot(configuration: Configuration, slot: number): Configuration {
  return { ...configuration, statuses: withStatus(configuration.statuses, slot, 0) };
}

export function incrementAt(spare: readonly number[], index: number, amount: number): number[] {
  const copy = spare.slice();
  copy[index] = (copy[index] as number) + amount;
  return copy;
}

/**
 * Uses up one indefinite operation (one that never returns) of the kind at `index`: a covered one if `isCovered`,
 * otherwise an uncovered one where available.
 */
export function consumeSpare(spare: readonly number[], index: number, isCovered: boolean): number[] {
  const copy = spare.slice();
  const [count, covered] = [copy[2 * index] as number, copy[2 * index + 1] as number];
  copy[2 * index] = count - 1;
  if (isCovered || covered === count) copy[2 * index + 1] = covered - 1;
  return copy;
}
