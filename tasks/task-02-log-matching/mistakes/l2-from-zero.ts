import type { Mistake } from '#mistake';
export const mistake: Mistake = {
  id: 'L2-FROM-ZERO',
  title: 'the consistency check counts entries from 0, but log indices start at 1',
  symptom: 'A follower rejects a message although it has the entry at prevLogIndex, with the right term.',
  why: 'Arrays count from 0, so state.log[prevLogIndex] is the entry after the one that the message names.',
  hints: [
    'Your log has two entries, and prevLogIndex is 2. Which entry does your code look at?',
    'The first entry has index 1 (Raft Fig. 2, persistent state). So entry 2 is state.log[1], and prevLogIndex 0 means that no entry comes before the new ones.',
    'Compare ctx.log.termAt(state, prevLogIndex) with prevLogTerm. It gives 0 at index 0 and undefined for a missing entry, so you need no other check.',
  ],
  source: 'Raft §5.3, Fig. 2 (persistent state)',
  step: 1,
  affects: ['onAppendEntries'],
};
