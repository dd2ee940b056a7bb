import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-SWAPPED',
  title: 'the two logs are compared the wrong way round, so a candidate must be behind the voter',
  fix: 'Pass isUpToDate the candidate first and the voter second, and test whether the candidate is at least as far as the voter.',
  step: 1,
};
