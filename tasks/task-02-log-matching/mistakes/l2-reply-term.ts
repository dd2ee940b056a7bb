import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-REPLY-TERM',
  title: "a reply does not carry the follower's currentTerm as it is at the end of the call",
  fix: 'Read state.currentTerm when you build the reply, after adopting any higher term. A stale leader learns from that number that it must step down.',
  step: 1,
};
