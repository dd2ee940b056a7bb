import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-REPLY-NOT-LEADER',
  title: 'a reply counts although this server is no longer the leader',
  fix: "Ignore the reply unless state.role is 'leader' and request.term equals currentTerm. Only the leader of that term tracks its followers.",
  step: 5,
};
