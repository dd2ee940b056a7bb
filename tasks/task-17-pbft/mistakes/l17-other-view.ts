import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-OTHER-VIEW',
  title: 'a pre-prepare for another view is accepted',
  fix: 'Ignore it unless its view equals state.view. Checking its signer is not enough, because each replica is the primary of some views.',
  step: 2,
};
