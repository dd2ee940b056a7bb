import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-TENDERMINT-AS-RAFT',
  title: 'Tendermint is judged by the rule for Raft and Paxos',
  fix: 'Tendermint tolerates Byzantine servers, as PBFT does. For both, return whether n ≥ 3f + 1.',
  step: 7,
};
