import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-PRE-PREPARE-SIGNER',
  title: 'a backup does not check that the primary has signed the pre-prepare',
  fix: 'Check both: ctx.verify(message) is true, and message.signer is the primary of the view. Otherwise a Byzantine backup could fill the slot first.',
  step: 2,
};
