import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-COMMITTED-TERM',
  title: 'the code checks the term of the entry at the old commitIndex, not of the entry that it commits',
  fix: 'Look at the index that quorumMatch returns. The entry at commitIndex is committed already, so its term decides nothing.',
  step: 2,
};
