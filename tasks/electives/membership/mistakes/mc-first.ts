import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-FIRST',
  title: 'the search returns the first configuration in the log, instead of the latest',
  fix: 'Search backwards from the last entry that counts, and return the first configuration that you meet. Each one replaces all earlier ones.',
  step: 1,
};
