import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-ABOVE-HIGH',
  title: 'the primary assigns a sequence number above the high watermark',
  fix: 'Return if state.seq >= state.high, before you increment it. The new number is state.seq + 1, and no backup accepts one above state.high.',
  step: 1,
};
