import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-NOT-PRIMARY',
  title: "a certificate's pre-prepare is accepted although a backup signed it",
  fix: "Require that its signer is ctx.primaryOf of the pre-prepare's own view. ctx.verify accepts the signature of any replica.",
  step: 2,
};
