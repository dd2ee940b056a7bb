import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-OLD-FIRST',
  title: 'the reply to an earlier election is dropped before its term is checked, so a higher term is missed',
  fix: 'Check reply.term first, and step down if it is higher. Only then ignore a reply whose request is from an earlier term.',
  step: 4,
};
