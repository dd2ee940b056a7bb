import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-FALLS-THROUGH',
  title: 'a case has no return, so it falls through to the next operation',
  fix: 'End every case of the switch with a return. Otherwise JavaScript goes on with the code of the next case.',
  step: 1,
};
