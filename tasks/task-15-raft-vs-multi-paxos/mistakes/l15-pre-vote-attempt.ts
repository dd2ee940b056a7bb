import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-PRE-VOTE-ATTEMPT',
  title: 'a pre-vote counts as an election attempt',
  fix: 'Return undefined if isPreVote is true. A pre-vote only asks whether its sender could win, and starts no new term.',
  step: 2,
};
