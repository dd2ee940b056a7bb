import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-COUNTS-ITSELF',
  title: 'the proposer counts itself as an acceptor or as a vote',
  fix: 'Count only the votes that have arrived, and compare with half of ctx.peers. Unlike a server among its peers, the proposer is not one of the acceptors.',
  step: 4,
};
