import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-FALSY-REQUEST',
  title: 'a value such as null is not sent as chooseValue returned it',
  fix: 'Send the result of chooseValue without testing it, and without || or ??. Any value may already be chosen, even null or 0.',
  step: 2,
};
