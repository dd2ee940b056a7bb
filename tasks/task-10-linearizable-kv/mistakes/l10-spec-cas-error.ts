import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-SPEC-CAS-ERROR',
  title: 'a cas that finds another value does not get error 22',
  fix: "Reply with error 22 if the key exists but isn't equal to from. Error 20 is only for a missing key.",
  step: 1,
};
