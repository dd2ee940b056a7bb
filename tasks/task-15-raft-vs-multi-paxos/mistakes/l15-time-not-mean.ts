import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-TIME-NOT-MEAN',
  title: 'the commit times are added up, but not divided by the number of commits',
  fix: 'Divide the sum of tookMs by commits.length, and then by trace.roundTripMs. The metric describes one average commit.',
  step: 3,
};
