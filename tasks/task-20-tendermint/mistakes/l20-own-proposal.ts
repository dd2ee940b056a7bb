import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-OWN-PROPOSAL',
  title: "the proposer doesn't prevote on its own proposal, which it never receives as a message",
  fix: 'Store your proposal like a received one when you send it, and then try the rules, also in onStart. ctx.broadcast reaches only the other validators.',
  step: 1,
};
