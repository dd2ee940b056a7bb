import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-ONE-VIEW',
  title: 'for each sequence number, only the votes of one view are remembered',
  fix: 'Make the view part of the key, so that each view has its own stored vote. A replica can equivocate in any view.',
  step: 1,
};
