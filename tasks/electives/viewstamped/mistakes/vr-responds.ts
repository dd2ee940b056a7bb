import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-RESPONDS',
  title: "a replica responds to a Recovery although its status is not 'normal'",
  fix: "Return at once unless the status is 'normal'. In any other status, this replica's view number does not describe its log.",
  step: 4,
};
