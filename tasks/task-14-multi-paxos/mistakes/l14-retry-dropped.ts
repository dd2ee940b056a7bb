import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-RETRY-DROPPED',
  title: 'a retry is dropped because its request counts as in progress, even after another value took its slot',
  fix: 'Propose every command that arrives, or forget the requests in progress at each takeover. learn already makes sure that a request is executed only once.',
  step: 7,
  affects: ['propose'],
};
