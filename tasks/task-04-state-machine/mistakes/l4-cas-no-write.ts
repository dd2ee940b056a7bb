import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-CAS-NO-WRITE',
  title: 'a successful cas does not store its new value',
  fix: 'After the comparison, store command.value under the key, as put does. command.expected is the old value.',
  step: 1,
};
