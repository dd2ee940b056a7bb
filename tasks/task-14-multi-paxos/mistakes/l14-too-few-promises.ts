import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-TOO-FEW-PROMISES',
  title: 'the candidate leads with promises from half of the servers or fewer',
  fix: 'The cluster has ctx.peers.length + 1 servers, and you need more than half of them. Count each server once, including this one.',
  step: 4,
};
