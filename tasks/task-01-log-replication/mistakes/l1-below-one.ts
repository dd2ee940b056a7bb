import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-BELOW-ONE',
  title: 'a single rejection can lower nextIndex to 0',
  fix: 'Lower nextIndex by one, to request.prevLogIndex. The first entry has index 1, so any larger step needs 1 as its limit.',
  step: 4,
};
