import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-WITNESS',
  title: 'the class is right, but the witness is not the positions that prove it',
  fix: 'Return positions in the original list: both conflicting signatures for byzantine, the miss and the later send for omission, and one miss or restart for crash. Add no other observations.',
  step: 1,
};
