import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-MISSING-TERM',
  title: 'termAt returns a number or throws for an entry that is not in the log, instead of returning undefined',
  fix: 'Read the term with ?.term, and add no default. Callers need undefined to tell a missing entry from a real term.',
  step: 1,
};
