import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-ANY-VOTE',
  title: 'votes are added up whatever their values and ballots are',
  fix: 'Count only the votes that match the new one. If you keep them under a key, make it with keyOf: String gives every ballot object the same text.',
  step: 4,
};
