import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-MAJORITY',
  title: 'half of the servers, or fewer, count as a majority',
  fix: 'Require more than half of all servers, so that any two majorities overlap. ctx.peers leaves out the server itself, so the cluster has ctx.peers.length + 1.',
  step: 1,
};
