import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-ONE-CULPRIT',
  title: 'only the evidence against one replica is kept or sent, although several replicas can equivocate',
  fix: 'Keep one piece of evidence for each accused signer. Send each to the peers when it is new, and return all of them from report.',
  step: 2,
};
