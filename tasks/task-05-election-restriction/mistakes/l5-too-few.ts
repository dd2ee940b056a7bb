import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-TOO-FEW',
  title: 'a candidate wins with fewer than half of the votes',
  fix: 'Require more than half of ctx.peers.length + 1, and count your own vote once. ctx.peers does not include this server.',
  step: 3,
};
