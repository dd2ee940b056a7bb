import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-RECORDED-LATE',
  title: "this term's no-op is recorded only after a wait, so a vote during that wait appends another",
  fix: 'Record the term before any await, together with the append. Or check the log instead, which has the no-op at once.',
  step: 2,
  affects: ['onElected'],
};
