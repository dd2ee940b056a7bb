import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-TERM-NOT-ADOPTED',
  title: "the follower does not adopt a snapshot's higher term",
  fix: 'If message.term is higher, set currentTerm to it, clear votedFor and persist. Do that before you build the reply.',
  step: 6,
};
