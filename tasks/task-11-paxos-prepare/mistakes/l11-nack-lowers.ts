import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-NACK-LOWERS',
  title: 'a late nack can lower lastBallot',
  fix: "Compare the nack's promised with lastBallot itself, and store it only if it is higher, with no await in between. Nacks arrive in any order, and the proposer may have moved on since.",
  step: 5,
};
