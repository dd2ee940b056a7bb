import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-ONLY-FIRST-VOTE',
  title: "an acceptor's new vote is ignored because it has voted before",
  fix: "Let a new vote replace the acceptor's earlier one. An acceptor counts once for a value, but it may vote again in a later attempt.",
  step: 4,
};
