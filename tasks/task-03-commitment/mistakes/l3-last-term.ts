import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-LAST-TERM',
  title: "the code checks the term of the leader's last entry, not of the entry that it commits",
  fix: 'Pass termAt the index that quorumMatch returns. A newer entry protects the older ones only once it is on a majority itself.',
  step: 3,
};
