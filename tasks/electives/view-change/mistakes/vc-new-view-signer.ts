import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-NEW-VIEW-SIGNER',
  title: "a NEW-VIEW is accepted without a valid signature from its view's primary",
  fix: 'Check both ctx.verify(message), and that its signer is ctx.primaryOf(message.view). Any replica can collect VIEW-CHANGEs.',
  step: 6,
};
