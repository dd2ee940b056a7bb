import { allOf, type Row } from '#harness/suite';
import type { Index, RaftState, Term } from '#tasks/task-08-no-op';
import { callOnElected, newLeaderState, type Log } from './calls.ts';
import { appendsOneEntry, appliesNothing, persistsState } from './checks.ts';

interface WinCase extends Pick<Row, 'name' | 'because'> {
  /** The term that S1 has just won. */
  readonly term: Term;
  readonly log: Log;
  /** The last entry that is committed and applied. */
  readonly commitIndex?: Index;
}

/** onElected must append exactly one entry, of `term`, and persist it. */
export function winRow({ term, log, commitIndex, ...row }: WinCase): Row {
  return {
    ...row,
    state: newLeaderState(term, log, commitIndex === undefined ? {} : { commitIndex, lastApplied: commitIndex }),
    calls: [callOnElected],
    check: allOf(appendsOneEntry(term, log), persistsState),
    explains: ['log-rewritten', 'no-entry', 'several-entries', 'entry-term'],
  };
}

/** onElected must append its entry, apply nothing, and leave commitIndex and lastApplied as they are. */
export function commitUnchangedRow({ term, log, commitIndex, ...row }: Required<WinCase>): Row {
  return {
    ...row,
    state: newLeaderState(term, log, { commitIndex, lastApplied: commitIndex }),
    calls: [callOnElected],
    leaves: { commitIndex, lastApplied: commitIndex },
    check: allOf(appliesNothing, appendsOneEntry(term, log)),
    explains: ['state', 'applied'],
  };
}

interface ReadCase extends Pick<Row, 'name' | 'tags' | 'because'> {
  readonly state: Partial<RaftState>;
  readonly returns: boolean;
}

/** In `state`, canServeRead must return `returns`. */
export const readRow = (row: ReadCase): Row => ({ ...row, calls: [{ call: 'canServeRead' }] });

interface ReadAfterWinCase extends ReadCase {
  /** The fields that change between the win and the read. */
  readonly meanwhile?: Partial<RaftState>;
}

/** After onElected, canServeRead must return `returns`. It must change neither commitIndex nor lastApplied. */
export function readAfterWinRow({ meanwhile = {}, ...row }: ReadAfterWinCase): Row {
  const { commitIndex = 0, lastApplied = 0 } = { ...row.state, ...meanwhile };
  return {
    ...row,
    calls: [callOnElected, { call: 'canServeRead', sets: meanwhile }],
    leaves: { commitIndex, lastApplied },
    explains: ['result'],
  };
}

/**
 * Builds a row that checks `canServeRead` without waiting for `onElected` to finish. At that point the solution may
 * have updated its state, but not yet appended its no-op.
 */
export function immediateReadRow(row: ReadCase): Row {
  return { ...row, calls: [{ ...callOnElected, mayWait: true, timers: 0 }, { call: 'canServeRead' }] };
}
