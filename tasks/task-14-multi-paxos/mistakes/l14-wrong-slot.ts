import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-WRONG-SLOT',
  title: 'a waiting slot is executed or reported with the number or command of the slot that was just learned',
  fix: 'Inside the loop, use only lastApplied and chosen[lastApplied]. The arguments of learn describe just one of the slots that it may execute.',
  step: 1,
};
