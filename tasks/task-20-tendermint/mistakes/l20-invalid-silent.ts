import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-INVALID-SILENT',
  title: 'an invalid proposal gets no prevote at all, instead of a prevote for nil',
  fix: 'Keep an invalid proposal, and prevote on it with the id null. The other validators need your vote to finish the round.',
  step: 1,
};
