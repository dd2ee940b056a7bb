import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-LATE-CHOICE',
  title: 'a value does not count as chosen at the vote that completes its majority',
  fix: 'Add the new vote first, and then pass its group to isFromMajority. The smallest majority is enough, even if that is a single vote.',
  step: 2,
};
