import type { Mistake } from '#mistake';
export const mistake: Mistake = {
  id: 'L9-CAPTURE-RACE',
  title: "the snapshot's data does not match its lastIncludedIndex",
  symptom:
    'A server that restores the snapshot has applied more or fewer entries than lastIncludedIndex says. So it applies some entries twice, or never.',
  why:
    'The code may copy the state machine, await something, and only then read the index. Or it uses commitIndex, ' +
    'which can be ahead of lastApplied. Or it makes no copy, so the snapshot changes with the state machine.',
  hints: [
    'Does the snapshot hold the state after exactly its lastIncludedIndex? Does it still hold that state after the server applies another entry?',
    "A snapshot holds the state machine's state after one entry, and that entry's index: lastApplied at the moment of the copy (Raft §7, Fig. 12). Entries that are applied later must not change it.",
    'A snapshot must share no object with the running state. So make a deep copy of the machine and the sessions when you take it, and again when you restore it. Its index is lastApplied at the moment of the first copy, with no await in between.',
  ],
  fixes: {
    takeSnapshot:
      "Return a deep copy of both state.machine and state.sessions, for example with structuredClone. Label it with state.lastApplied and that entry's term. Don't use commitIndex: the state machine may not have reached it yet.",
    restore:
      "In restore, make a deep copy of the snapshot's data, and take the machine and the sessions from that copy. Otherwise later commands change the stored snapshot too.",
    compact:
      "Take the data, the index and the term from one call of takeSnapshot, and store them together. If you await something, don't combine values from before and after the await: more entries may be applied meanwhile.",
  },
  source: 'Raft §7, Fig. 12',
  step: 2,
  affects: ['takeSnapshot', 'restore', 'compact'],
};
