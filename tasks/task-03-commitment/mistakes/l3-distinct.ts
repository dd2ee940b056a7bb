import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-DISTINCT',
  title: 'servers with the same index count as one',
  fix: 'Keep one index for each voter in an array. A Set drops equal indices, and each of them is a copy.',
  step: 1,
};
