import type { Evidence, Mistake, WrongRow } from '#mistake';

const hasWrongAnswer = ({ kind, field }: WrongRow): boolean =>
  kind === 'error' || (kind === 'result' && field === 'success');

/** Whether the check fails only where the entry after prevLogIndex would give the wrong answer. */
function readsNextEntry({ rows }: Evidence): boolean {
  const test = 'rejects entries unless prevLogIndex and prevLogTerm match its log';
  return (
    rows({ test, tag: 'next-entry-misleads' }).some(({ value, should }) => value === false && should === true) &&
    !rows({ test, tag: 'next-entry-agrees' }).some(({ field }) => field === 'success')
  );
}

export const mistake: Mistake = {
  id: 'L2-FROM-ZERO',
  title: 'the consistency check counts entries from 0, but log indices start at 1',
  symptom: 'A follower rejects a message although it has the entry at prevLogIndex, with the right term.',
  why: 'Arrays count from 0, so state.log[prevLogIndex] is the entry after the one that the message names.',
  fix: 'Read the term with ctx.log.termAt(state, prevLogIndex), which takes a log index.',
  hints: [
    'Your log has two entries, and prevLogIndex is 2. Which entry does your code look at?',
    'The first entry has index 1 (Raft Fig. 2, persistent state). So entry 2 is state.log[1], and prevLogIndex 0 means that no entry comes before the new ones.',
    'Compare ctx.log.termAt(state, prevLogIndex) with prevLogTerm. It gives 0 at index 0 and undefined for a missing entry, so you need no other check.',
  ],
  source: 'Raft §5.3, Fig. 2 (persistent state)',
  step: 1,
  affects: ['onAppendEntries'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the follower answers as if it had looked at the entry after prevLogIndex',
      seen: readsNextEntry,
    },
    {
      kind: 'test',
      weight: 0,
      says: 'the consistency check gives the wrong answer, or throws',
      seen: ({ rows }) => rows().some(hasWrongAnswer),
    },
  ],
};
