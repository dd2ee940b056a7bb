import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-REQUEST-BALLOT',
  title: 'the accept requests do not carry state.ballot',
  fix: "Put state.ballot into every request, because the promises are for that ballot. lastBallot may be a rival's, and a reported acceptedN belongs to an earlier attempt.",
  step: 2,
};
