import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-BFT-LIARS-ONLY',
  title: 'for PBFT and Tendermint, a server that only omits messages is not counted towards f',
  fix: 'Count every faulty server except the slow ones. A silent server is missing from quorums, so it uses up one of the f faults.',
  step: 7,
};
