import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-HIGH-UNUSED',
  title: 'the primary does not assign the high watermark itself, although it is a valid number',
  fix: 'Reject a request only if its new number would be above state.high. Valid numbers are low < seq <= high.',
  step: 1,
};
