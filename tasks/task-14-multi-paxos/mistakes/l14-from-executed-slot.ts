import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-FROM-EXECUTED-SLOT',
  title: 'the prepare starts at a slot that is already executed, or at slot 0',
  fix: 'Set fromSlot to lastApplied + 1, anew for each ballot. lastApplied itself is finished, and slots count from 1.',
  step: 3,
};
