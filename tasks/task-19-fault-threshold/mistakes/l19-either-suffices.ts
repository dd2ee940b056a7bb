import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-EITHER-SUFFICES',
  title: 'either synchrony or signatures alone is assumed to remove the bound',
  fix: 'It takes both. Return true if the model lacks synchrony or lacks signatures.',
  step: 4,
};
