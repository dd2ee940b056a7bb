import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-VALID-ONCE',
  title: "validValue is set only once per height, so a quorum in a later round doesn't replace it",
  fix: 'Replace validValue and validRound in every round whose proposal gets a quorum of prevotes. Validators may have locked the newer value.',
  step: 5,
};
