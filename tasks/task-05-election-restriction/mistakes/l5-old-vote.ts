import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-OLD-VOTE',
  title: 'a vote from an old term still blocks the vote in a higher term',
  fix: 'Adopt the higher term and set votedFor to null first. Look at votedFor only after that.',
  step: 1,
};
