import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-PRIMARY-TWICE',
  title: 'one vote too few is enough in the prepare phase',
  fix: "Require state.config.quorum votes in both phases. The list already includes the primary's pre-prepare, so don't add one for it.",
  step: 3,
};
