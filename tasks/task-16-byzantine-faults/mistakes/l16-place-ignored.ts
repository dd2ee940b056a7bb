import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-PLACE-IGNORED',
  title: 'different values count as a conflict even if they were signed for different places',
  fix: 'Compare a signed value only with earlier ones for the same place. A correct node may vote differently in another term.',
  step: 1,
};
