import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-TIMER-EXACT',
  title: 'only VIEW-CHANGEs for exactly this view count for the timer',
  fix: 'Count those for higher views too, although the paper does not. A correct replica may skip this view, and then never sends a VIEW-CHANGE for it.',
  step: 5,
};
