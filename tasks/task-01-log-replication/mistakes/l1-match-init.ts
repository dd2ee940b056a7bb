import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-MATCH-INIT',
  title: 'a new leader starts with matchIndex above 0, before any follower has confirmed anything',
  symptom:
    'A new leader assumes that its followers hold entries that they have not confirmed. It may commit an entry that is not on a majority. It may also ignore a valid rejection as stale.',
  why: 'nextIndex and matchIndex usually differ by one, so it is tempting to initialise them that way. commitIndex, or a value from an earlier term, can also look like a safe starting value.',
  hints: [
    'What does a new leader know about the log of a follower that has not replied yet?',
    "matchIndex starts at 0 and rises with successful replies. nextIndex is a guess that starts at the leader's last index + 1. The leader resets both after each election (Raft Fig. 2, volatile state on leaders).",
    "In becomeLeader, set matchIndex to 0 for every peer. Don't derive it from the log's length, from commitIndex or from its old value.",
  ],
  source: 'Raft Fig. 2 (volatile state on leaders)',
  step: 1,
  affects: ['becomeLeader'],
  // Code that sets matchIndex[0] has the right value, but takes the peers' positions for their names.
  fitsChain: ({ changed }) => !changed.some((path) => /^matchIndex\.\d/.test(path)),
};
