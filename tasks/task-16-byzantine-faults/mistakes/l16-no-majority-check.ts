import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-NO-MAJORITY-CHECK',
  title: 'for Raft and Paxos, only the kinds of faults are checked, and not whether a majority is correct',
  fix: 'Also require n ≥ 2f + 1. Omissions keep these protocols safe, but a quorum still needs a majority of correct servers.',
  step: 7,
};
