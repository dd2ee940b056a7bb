import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-DIGEST-UNCHECKED',
  title: 'a pre-prepare is accepted although its digest is not the digest of its request',
  fix: 'Ignore it unless its digest equals ctx.digest(request). Votes carry only the digest, so it must identify this request.',
  step: 2,
};
