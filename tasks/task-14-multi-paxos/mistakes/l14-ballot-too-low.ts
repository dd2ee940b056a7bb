import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-BALLOT-TOO-LOW',
  title: 'the new ballot is not built from promised, the highest ballot that the server has seen',
  fix: "Pass state.promised to ctx.nextBallot. state.ballot is null at a follower, and knows nothing of other servers' ballots.",
  step: 3,
};
