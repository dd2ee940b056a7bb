import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-TOO-FEW-VOTES',
  title: 'a value counts as chosen with votes from half of the servers or fewer',
  fix: 'The cluster has ctx.peers.length + 1 servers, and you need more than half of them. Count your own vote once.',
  step: 5,
};
