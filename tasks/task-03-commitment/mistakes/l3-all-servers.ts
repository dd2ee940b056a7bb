import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-ALL-SERVERS',
  title: 'the result is an index that every server has, so the slowest server decides',
  fix: 'Return the highest index that a majority has. If you try several indices, keep the highest that has enough copies, not the lowest.',
  step: 1,
};
