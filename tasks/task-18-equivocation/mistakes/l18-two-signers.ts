import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-TWO-SIGNERS',
  title: 'votes of two different signers are accepted as evidence',
  fix: "Also require that first.signer equals second.signer, and don't rely on the replica fields. Two replicas that disagree prove nothing against either of them.",
  step: 5,
};
