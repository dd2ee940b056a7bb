import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-SAME-ROUND',
  title: 'the new ballot does not get a higher round than the highest known ballot',
  fix: 'Add 1 to the round of highest. In the same round or an earlier one, the new ballot can be lower than a ballot that the acceptors have promised.',
  step: 1,
};
