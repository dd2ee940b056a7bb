import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-EARLY-SLOT-DROPPED',
  title: 'a slot that is learned before an earlier one is not recorded',
  fix: 'Store every value in state.chosen first, even if it cannot be executed yet. It is needed as soon as the gap closes.',
  step: 1,
};
