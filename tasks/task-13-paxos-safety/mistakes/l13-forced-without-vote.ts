import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-FORCED-WITHOUT-VOTE',
  title: 'the case in which no promise reports a vote does not give an empty forcedBy',
  fix: 'Drop the promises whose acceptedN is null before you look for the highest ballot. If none is left, the proposer was free to pick, and forcedBy is empty.',
  step: 4,
};
