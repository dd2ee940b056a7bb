import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-WATERMARKS-SWAPPED',
  title: 'the low watermark counts as a valid number, and the high watermark does not',
  fix: 'It is the other way round: require state.low < seq and seq <= state.high.',
  step: 2,
};
