import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-DUPLICATE-VOTES',
  title: 'a vote counts again each time its reply arrives',
  fix: 'Add answer.from to votesGranted only if it is not there yet, and count that list. The network can duplicate a reply.',
  step: 4,
};
