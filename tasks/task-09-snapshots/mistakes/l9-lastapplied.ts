import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-LASTAPPLIED',
  title: 'restoring a snapshot does not update lastApplied or commitIndex',
  symptom:
    "After a restart or an InstallSnapshot, the state machine has the snapshot's contents, but lastApplied is " +
    'too low. The server waits for discarded entries, or applies some entries twice.',
  why:
    'lastApplied and commitIndex are volatile and start at 0. That was correct while the state machine also ' +
    'started empty.',
  hints: [
    'This server has just loaded a snapshot up to entry 24. What are its lastApplied and commitIndex now? Which entry does it apply next?',
    'Restoring resets the state machine to its state at lastIncludedIndex (Raft Fig. 13, receiver 8). ' +
      'lastApplied is the last entry that the state machine has applied (Fig. 2). Every entry in a snapshot is ' +
      'committed (§7).',
    "In restore, besides machine and sessions, set lastApplied to the snapshot's last included index and raise commitIndex to it.",
  ],
  source: 'Raft §7, Fig. 2 (volatile state), Fig. 13 (receiver 8)',
  step: 2,
};
