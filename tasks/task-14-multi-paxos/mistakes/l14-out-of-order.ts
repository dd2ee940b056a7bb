import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-OUT-OF-ORDER',
  title: 'a slot is executed as soon as it is learned, although an earlier slot is missing',
  fix: 'Store the value, and execute only the slot lastApplied + 1, for as long as it is chosen. All servers must execute the same commands in the same order.',
  step: 1,
};
