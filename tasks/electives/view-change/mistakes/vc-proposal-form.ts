import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-PROPOSAL-FORM',
  title: "the view, signer, signature or digest of a NEW-VIEW's pre-prepare is not checked",
  fix: "Require the NEW-VIEW's view, a valid signature from its primary, and the digest of the request in each. They become part of certificates, which the next view change checks.",
  step: 7,
};
