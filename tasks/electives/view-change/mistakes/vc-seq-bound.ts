import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-SEQ-BOUND',
  title: "a certificate is accepted although its seq is not above the VIEW-CHANGE's checkpoint",
  fix: "Require the pre-prepare's seq to be strictly higher than message.checkpoint.seq. The checkpoint covers its own number too.",
  step: 2,
};
