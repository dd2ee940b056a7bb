import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-UNCHECKED-EXTRA',
  title: 'an invalid VIEW-CHANGE does not count for the quorum, but still enters the expected plan',
  fix: 'Reject a NEW-VIEW that has any invalid VIEW-CHANGE, or plan only from the valid ones. A false certificate could replace a committed request.',
  step: 7,
};
