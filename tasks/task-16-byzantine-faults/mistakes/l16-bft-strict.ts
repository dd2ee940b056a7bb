import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-BFT-STRICT',
  title: 'PBFT and Tendermint are said to need more than 3f + 1 servers',
  fix: 'Exactly 3f + 1 servers are enough, so test n ≥ 3f + 1.',
  step: 7,
};
