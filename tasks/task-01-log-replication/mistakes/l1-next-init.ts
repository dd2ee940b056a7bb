import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-NEXT-INIT',
  title: 'a new leader does not start nextIndex right after its last entry',
  symptom:
    'After an election, the first messages resend entries that the followers have, or name an entry that the leader lacks.',
  why: 'nextIndex is easily taken for the last index, or for a value that outlives a leadership.',
  hints: [
    "A new leader's log ends at entry 3, and it assumes that every follower has the same log. Which entry will it send first?",
    "nextIndex is the index of the next entry to send. After each election, it starts at the leader's last index + 1 (Raft Fig. 2, volatile state on leaders).",
    "In becomeLeader, set nextIndex to the last index of your log plus 1, for every peer. Don't derive it from commitIndex or from its old value.",
  ],
  source: 'Raft Fig. 2 (volatile state on leaders)',
  step: 1,
  affects: ['becomeLeader'],
  // Code that sets nextIndex[0] takes the peers' positions for their names, which is another bug.
  fitsChain: ({ changed }) => !changed.some((path) => /^nextIndex\.\d/.test(path)),
};
