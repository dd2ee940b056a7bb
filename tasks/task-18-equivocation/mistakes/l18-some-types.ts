import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-SOME-TYPES',
  title: 'conflicts are found for only some types of votes',
  fix: 'Treat pre-prepares, prepares and commits alike. All three have a signer, a view, a seq and a digest.',
  step: 1,
};
