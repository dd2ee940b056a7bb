import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-STALE-LEADER',
  title: 'a snapshot from a leader with a stale term is accepted',
  fix: 'If message.term is below currentTerm, reply with your term before you change anything. That reply makes the old leader step down.',
  step: 6,
};
