import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-REJECT-MATCH',
  title: 'a rejection changes matchIndex',
  fix: 'After a rejection, change only nextIndex. A rejection confirms no entry, and takes back none that was confirmed.',
  step: 4,
};
