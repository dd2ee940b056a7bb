import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-NOTICE-IGNORED',
  title: 'the evidence in a notice from a peer is not kept',
  fix: "If a message has the type 'evidence' and verifyEvidence accepts its evidence, treat it like evidence that you found yourself: keep it, and pass it on.",
  step: 2,
};
