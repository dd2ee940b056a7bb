import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-LATE-PRIMARY',
  title: "the recovery does not end if the primary's response comes after the first f + 1",
  fix: 'Check again after every response, with at least f + 1 rather than exactly f + 1. The latest primary may be the last to respond.',
  step: 4,
};
