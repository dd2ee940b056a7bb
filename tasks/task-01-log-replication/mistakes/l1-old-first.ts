import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-OLD-FIRST',
  title: 'the reply to an old request is dropped before its term is checked, so the leader misses a higher term',
  fix: 'Check reply.term first, and step down if it is higher. Only then ignore a reply whose request is from an earlier term.',
  step: 6,
};
