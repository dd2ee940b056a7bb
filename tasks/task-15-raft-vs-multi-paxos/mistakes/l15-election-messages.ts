import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-ELECTION-MESSAGES',
  title: 'an election is counted once for each of its requests',
  fix: 'Pass the pairs of from and attempt to countDistinct. A Set would keep equal arrays apart, and a candidate sends many requests in one election.',
  step: 4,
};
