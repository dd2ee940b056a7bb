import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-DIGEST-ONLY',
  title: "a pre-prepare's digest is compared with the plan, but its request is not",
  fix: 'Also require that ctx.digest(request) equals that digest. The replicas execute the request, not the digest.',
  step: 7,
};
