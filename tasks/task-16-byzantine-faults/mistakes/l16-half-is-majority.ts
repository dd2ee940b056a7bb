import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-HALF-IS-MAJORITY',
  title: 'for Raft and Paxos, half of the servers is taken for a majority',
  fix: 'Require n ≥ 2f + 1, so that more than half of the servers are correct.',
  step: 7,
};
