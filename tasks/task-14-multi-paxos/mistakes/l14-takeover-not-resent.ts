import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-TAKEOVER-NOT-RESENT',
  title: 'a slot that the leader proposed when it took over is not resent',
  fix: 'Resend every slot of the current ballot that lacks a majority, from fromSlot on. Use one helper for the takeover and for new commands, so that both are recorded alike.',
  step: 7,
};
