import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-ABOVE-QUORUM',
  title: 'exactly a quorum of votes is not enough for a certificate',
  fix: 'Compare with >=. If f replicas are silent, no more than state.config.quorum votes can arrive.',
  step: 3,
};
