import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-PARTIAL-DIGEST',
  title: 'the digest covers only the keys, or only the values',
  fix: 'Pass the whole Map to keyOf, so that the digest says which value each key holds.',
  step: 3,
};
