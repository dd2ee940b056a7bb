import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-OTHER-DIGEST',
  title: 'a quorum for any digest certifies the candidate, even if that digest is another one',
  fix: 'Test only the votes for candidate.digest. A quorum for another digest means that this one has lost.',
  step: 3,
};
