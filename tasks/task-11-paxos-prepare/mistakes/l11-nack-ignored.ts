import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-NACK-IGNORED',
  title: 'the next ballot is not raised above the promised ballot that a nack reports',
  fix: "Set lastBallot to the nack's promised, not to its n, if compareBallots says that promised is higher. The operator > cannot tell: it is false for any two objects.",
  step: 5,
};
