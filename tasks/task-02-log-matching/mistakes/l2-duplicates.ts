import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-DUPLICATES',
  title: 'entries that the log already has are appended again',
  fix: 'Skip the entries that match, and append only those from the first conflicting or missing one on.',
  step: 3,
};
