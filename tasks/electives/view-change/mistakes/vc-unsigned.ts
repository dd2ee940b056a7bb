import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-UNSIGNED',
  title: 'the VIEW-CHANGE has no valid signature',
  fix: 'Build the whole content first, and return the result of ctx.sign(content) unchanged. The signature covers every field.',
  step: 1,
};
