import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-TOO-EARLY',
  title: 'a server becomes a member before it has caught up',
  symptom: "The majority grows, but the new member can't store new entries yet. One failure then stops all commits.",
  why: 'Adding a server at once is safe; it only costs availability.',
  hints: [
    'In a cluster of three, S3 is down, and you add an empty S4. Which servers must store the next entry before it is committed?',
    'A new server is added once it finishes a round within an election timeout (Raft thesis §4.2.1).',
    "When a round begins, record your last index and the time. Append the new configuration only if the new server's matchIndex reaches that index in less than raftTiming.electionTimeoutMsMax. If it takes longer, begin another round.",
  ],
  source: 'Raft thesis §4.2.1',
  step: 5,
  affects: ['onChangeRequest', 'advanceChange', 'onSteppedDown', 'replicationTargets'],
};
