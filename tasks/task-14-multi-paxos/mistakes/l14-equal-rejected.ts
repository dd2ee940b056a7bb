import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-EQUAL-REJECTED',
  title: 'a request with exactly the promised ballot is rejected',
  fix: "Reject only if n is strictly below promised. All of a leader's accept requests carry the ballot that the acceptors have promised it.",
  step: 2,
};
