import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-OPEN-SLOTS-SKIPPED',
  title: 'the prepare starts after a slot that is still open',
  fix: 'Set fromSlot to lastApplied + 1. A slot in which this server has only voted is still open, and so is a gap before a chosen slot.',
  step: 3,
};
