import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-SEQ-BEFORE',
  title: 'the pre-prepare carries the old state.seq, instead of the number after it',
  fix: 'state.seq is the last number that was assigned. Increment it first, and then put it into the pre-prepare.',
  step: 1,
};
