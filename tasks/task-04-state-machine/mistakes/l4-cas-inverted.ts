import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-CAS-INVERTED',
  title: 'cas fails if the stored value is the expected one, and succeeds otherwise',
  fix: 'Return the failure if isEqual is false, and store the value if it is true.',
  step: 1,
};
