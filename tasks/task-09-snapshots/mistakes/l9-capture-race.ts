import type { Mistake } from '#mistake';
export const mistake: Mistake = {
  id: 'L9-CAPTURE-RACE',
  title: "the snapshot's data does not match its lastIncludedIndex",
  symptom:
    'A server that restores the snapshot has applied more or fewer entries than lastIncludedIndex says. So it applies some entries twice, or never.',
  why:
    'The code may copy the state machine, await something, and only then read the index. Or it uses commitIndex, ' +
    'which can be ahead of lastApplied.',
  hints: [
    'Does the snapshot hold the state after exactly its lastIncludedIndex? Which field says how far the state machine has got?',
    "A snapshot holds the state machine's state after one entry, and that entry's index: lastApplied at the moment of the copy (Raft §7, Fig. 12). Entries that are applied later must not change it.",
    "Label the snapshot with lastApplied and that entry's term, not with commitIndex or the last index. Read lastApplied at the moment when you copy the data, with no await in between.",
  ],
  fixes: {
    takeSnapshot:
      "Label the snapshot with state.lastApplied and that entry's term. Don't use commitIndex: the state machine may not have reached it yet.",
    compact:
      "Take the data, the index and the term from one call of takeSnapshot, and store them together. If you await something, don't combine values from before and after the await: more entries may be applied meanwhile.",
  },
  source: 'Raft §7, Fig. 12',
  step: 2,
  affects: ['takeSnapshot', 'compact'],
};
