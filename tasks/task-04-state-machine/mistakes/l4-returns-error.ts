import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-RETURNS-ERROR',
  title: 'an entry that is out of order gets a result instead of an exception',
  fix: 'Throw an Error. A result says that the entry was applied, but a wrong index is a bug in the caller.',
  step: 5,
};
