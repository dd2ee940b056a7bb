import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-QUORUM-FORMULA',
  title: 'the quorum size comes from a formula that fits only some cluster sizes',
  fix: 'Use state.config.quorum in both phases. It is 2f + 1 for every cluster, such as seven of ten.',
  step: 6,
};
