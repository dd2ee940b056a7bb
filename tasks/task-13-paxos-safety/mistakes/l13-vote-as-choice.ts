import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-VOTE-AS-CHOICE',
  title: 'AGREE is reported at a vote for another value, before both values have a majority',
  fix: 'Report AGREE only at the vote that gives a second value its majority. Acceptors may vote for different values as long as just one is chosen.',
  step: 2,
};
