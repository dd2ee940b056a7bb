import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-SPEC-MISSING',
  title: 'a read or cas of a missing key does not get error 20',
  fix: 'In specify, a missing key has the value undefined, not null. Check for it before you read or compare, and leave the key missing.',
  step: 1,
};
