import type { Stale } from '../../harness/explore/model.ts';
import type { LogEntry, Term } from './state.ts';

/** Builds a log from its entries' terms. The same index and term always give the same command. */
export function logOf(...terms: readonly Term[]): LogEntry[] {
  return terms.map((term, i) => ({ term, command: { op: 'put', key: `k${i + 1}`, value: `term ${term}` } }));
}

/** The logs of Raft Fig. 7: the new leader of term 8, and followers (a) to (f). */
export const figure7 = {
  leader: logOf(1, 1, 1, 4, 4, 5, 5, 6, 6, 6),
  a: logOf(1, 1, 1, 4, 4, 5, 5, 6, 6),
  b: logOf(1, 1, 1, 4),
  c: logOf(1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6),
  d: logOf(1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7),
  e: logOf(1, 1, 1, 4, 4, 4, 4),
  f: logOf(1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3),
} as const;

/** Fields that only a leader or a candidate reads. In other roles they hold stale values. */
export const staleFields: readonly Stale[] = [
  { fields: ['nextIndex', 'matchIndex'], unless: { field: 'role', is: 'leader' } },
  { fields: ['votesGranted'], unless: { field: 'role', is: 'candidate' } },
];
