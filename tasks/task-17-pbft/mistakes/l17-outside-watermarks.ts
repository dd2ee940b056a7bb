import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-OUTSIDE-WATERMARKS',
  title: 'a pre-prepare is accepted although its sequence number is outside the watermarks',
  fix: 'Require state.low < seq and seq <= state.high. The low watermark itself is not valid.',
  step: 2,
};
