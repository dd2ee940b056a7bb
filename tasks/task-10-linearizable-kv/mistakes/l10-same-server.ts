import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-SAME-SERVER',
  title: 'after a timeout, the client asks the same server again',
  fix: 'After a timeout, set state.leaderId to null and move on to the next of ctx.peers. A server that is cut off may never reply again.',
  step: 5,
  affects: ['perform'],
};
