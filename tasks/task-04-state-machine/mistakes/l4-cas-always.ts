import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-CAS-ALWAYS',
  title: 'a cas stores its value even if the key holds another value than expected',
  fix: 'Compare first, and return the failure before you write anything. A failed cas must leave the store unchanged.',
  step: 1,
};
