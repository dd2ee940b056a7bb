import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-ROLE-FIRST',
  title:
    'a reply is dropped before its term is checked if the server is no longer a candidate, so a higher term is missed',
  fix: 'Check reply.term first, and step down if it is higher, in every role. Only then return if you are not a candidate or the request is old.',
  step: 4,
};
