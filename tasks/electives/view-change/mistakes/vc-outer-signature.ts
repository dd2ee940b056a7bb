import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-OUTER-SIGNATURE',
  title: "the VIEW-CHANGE's own signature is not verified",
  fix: "Call ctx.verify(message) too. Otherwise one faulty replica can send VIEW-CHANGEs in the others' names.",
  step: 2,
};
