import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-WRONG-PRIMARY',
  title: 'a certificate is checked against the primary of another view than its own',
  fix: "Use ctx.primaryOf with the pre-prepare's view, for its signer and for the prepare that doesn't count. A certificate can be from any earlier view.",
  step: 2,
};
