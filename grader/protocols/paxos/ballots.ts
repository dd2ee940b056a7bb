import type { NodeId } from '../../harness/node/node.ts';
import type { Ballot } from './state.ts';

/**
 * Parses any supported ballot format into round and id; a number is a round with an empty id. Returns undefined for a
 * malformed ballot.
 */
export function parseBallot(ballot: unknown): readonly [round: number, id: NodeId] | undefined {
  if (typeof ballot === 'number') return [ballot, ''];
  if (typeof ballot !== 'object' || ballot === null) return undefined;
  const [round, id] = Array.isArray(ballot)
    ? (ballot as readonly unknown[])
    : [(ballot as { round?: unknown }).round, (ballot as { id?: unknown }).id];
  return typeof round === 'number' && typeof id === 'string' ? [round, id] : undefined;
}

/**
 * Compares ballots by round, then by id, independently of the code under test. A malformed ballot compares as equal to
 * any other.
 */
export function orderOf(a: Ballot, b: Ballot): number {
  const [left, right] = [parseBallot(a), parseBallot(b)];
  if (!left || !right) return 0;
  const [[round, id], [otherRound, otherId]] = [left, right];
  if (round !== otherRound) return round - otherRound;
  return id < otherId ? -1 : id > otherId ? 1 : 0;
}

/** Whether `a` is null or lower than `b`. */
export function isBelow(a: Ballot | null, b: Ballot): boolean {
  return a === null || orderOf(a, b) < 0;
}

/** Formats a ballot, for example `2.C1`, `7` or `none`. A malformed ballot is printed as JSON. */
export function ballotText(ballot: unknown): string {
  if (ballot === null || ballot === undefined) return 'none';
  const parts = parseBallot(ballot);
  if (!parts) return JSON.stringify(ballot);
  const [round, id] = parts;
  return id === '' ? String(round) : `${round}.${id}`;
}
