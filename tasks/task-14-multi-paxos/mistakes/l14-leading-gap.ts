import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-LEADING-GAP',
  title: 'gaps are filled only from the first reported slot on, instead of from fromSlot',
  fix: 'Start at state.fromSlot, and propose a no-op wherever no vote is reported. The very first open slot can be a gap too.',
  step: 7,
};
