import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-OWN-NONCE',
  title: "the response has the responder's own nonce, instead of the nonce of the Recovery",
  fix: 'Copy message.nonce into the response. The restarted replica uses it to recognize answers to its current request.',
  step: 4,
};
