import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-ROUND-TRIP',
  title: 'the mean commit time is not divided by trace.roundTripMs',
  fix: 'Divide by trace.roundTripMs as it is. It covers both directions, and differs from one network to another.',
  step: 3,
};
