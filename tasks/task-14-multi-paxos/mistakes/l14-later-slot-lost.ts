import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-LATER-SLOT-LOST',
  title: 'a slot that gets its majority before an earlier one is never learned',
  fix: 'Call learn for every slot that reaches a majority, in any order. It keeps the value until the earlier slots are executed.',
  step: 5,
};
