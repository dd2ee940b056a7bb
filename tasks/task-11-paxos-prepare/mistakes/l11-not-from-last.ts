import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-NOT-FROM-LAST',
  title: 'the new ballot is not built from lastBallot, the highest ballot used or seen',
  fix: "Pass state.lastBallot to nextBallot. state.ballot is null after a crash, and it knows nothing of rivals' ballots.",
  step: 2,
};
