import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-CHECKS-EARLY',
  title: 'a candidate does not win with the vote that completes its majority',
  fix: 'Add answer.from to votesGranted first, and then check for a majority. Store the list in the state, so that the next reply finds it.',
  step: 4,
};
