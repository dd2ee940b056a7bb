import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-NO-ADOPT',
  title: 'the follower does not adopt a higher term',
  fix: 'If message.term is higher than currentTerm, store it in state.currentTerm and clear votedFor. Do that before you compare the logs or reply.',
  step: 1,
};
