import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-NO-OP-WITHOUT-VOTES',
  title: 'the no-op for a gap is learned at once, instead of being proposed like any other value',
  fix: 'Send accept requests for the no-op, and learn it only when a majority has voted. Until then, a later leader can still find an old vote in that slot.',
  step: 7,
};
