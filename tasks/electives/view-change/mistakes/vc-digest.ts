import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-DIGEST',
  title: "a certificate's digest is not always compared with its request",
  fix: 'Require that digest equals ctx.digest(request), also if the request is null. Prepares carry only the digest, so they prove nothing about another request.',
  step: 2,
};
