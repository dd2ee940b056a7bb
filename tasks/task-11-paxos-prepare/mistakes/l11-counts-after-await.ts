import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-COUNTS-AFTER-AWAIT',
  title: 'a promise for the old ballot counts for a new ballot that starts during an await',
  fix: 'Set state.ballot and empty the promises together, before any await. Check a promise against state.ballot and store it with no await in between.',
  step: 4,
};
