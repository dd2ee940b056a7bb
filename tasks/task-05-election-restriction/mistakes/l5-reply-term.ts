import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-REPLY-TERM',
  title: "the reply does not carry the voter's currentTerm as it is at the end of the call",
  fix: 'Read state.currentTerm when you build the reply, after adopting any higher term. A stale candidate learns the current term from it.',
  step: 2,
};
