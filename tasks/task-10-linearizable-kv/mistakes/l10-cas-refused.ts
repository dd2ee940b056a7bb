import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-CAS-REFUSED',
  title: "a cas gets error 22 although the outcome is 'not-leader' or 'unknown'",
  fix: "Check for 'not-leader' and 'unknown' first, for every type of request. Error 22 says that the cas was executed and found another value.",
  step: 3,
};
