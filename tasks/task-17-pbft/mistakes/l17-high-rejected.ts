import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-HIGH-REJECTED',
  title: 'a message for the high watermark itself is ignored, although that number is valid',
  fix: 'Accept every number with state.low < seq <= state.high, including state.high.',
  step: 2,
};
