import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-SEQ-NOT-STORED',
  title: 'two requests get the same sequence number, because state.seq is not updated in time',
  fix: 'Store the new number in state.seq as soon as you choose it, before any await.',
  step: 1,
};
