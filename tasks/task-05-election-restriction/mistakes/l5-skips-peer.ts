import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-SKIPS-PEER',
  title: 'not every peer is asked for its vote',
  fix: 'Send the request to each name in ctx.peers, in one loop and without waiting for a reply. That list does not include this server.',
  step: 3,
};
