import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-ANY-REPORT',
  title: 'a reported value is allowed although every majority also reports a higher ballot',
  fix: 'For a reported vote (m, v), require a majority whose promises report no vote or a ballot of at most m. A vote with a higher ballot may be for a chosen value.',
  step: 3,
};
