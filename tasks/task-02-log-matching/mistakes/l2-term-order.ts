import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-TERM-ORDER',
  title: 'the consistency check accepts a different term at prevLogIndex if it is higher, or if it is lower',
  fix: 'Require the two terms to be equal. An entry from any other term is a different entry, whether that term is older or newer.',
  step: 1,
};
