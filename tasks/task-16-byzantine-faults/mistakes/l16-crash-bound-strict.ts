import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-CRASH-BOUND-STRICT',
  title: 'Raft or Paxos is said to need more than 2f + 1 servers',
  fix: 'A correct majority is enough if all faults are omissions. Test n ≥ 2f + 1 for both protocols.',
  step: 7,
};
