import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-SEQ-REUSED',
  title: 'a new operation is sent with the seq of an earlier one',
  fix: 'Increment state.seq at the start of every operation, whatever became of the previous one. The servers take a repeated seq for a retry.',
  step: 4,
  affects: ['perform'],
};
