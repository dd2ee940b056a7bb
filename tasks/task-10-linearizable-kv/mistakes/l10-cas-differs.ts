import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-CAS-DIFFERS',
  title: 'a cas that found another value does not get error 22',
  fix: "Return error 22 for every failed cas whose error is not 'no such key', 'not-leader' or 'unknown'. Don't match the text of that error.",
  step: 3,
};
