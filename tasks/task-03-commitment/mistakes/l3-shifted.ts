import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-SHIFTED',
  title: 'the new commitIndex is one above or below the highest index on a majority',
  fix: 'quorumMatch returns a log index, and commitIndex is the index of the last committed entry. Both count from 1, so add or subtract nothing.',
  step: 2,
};
