import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-ANY-DIGEST',
  title: 'votes for other digests count towards the certificate',
  fix: 'Count only the votes whose digest is candidate.digest. The list has the votes for all digests of this slot.',
  step: 3,
};
