import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-INVERTED',
  title: 'the result is inverted: it is true only for the one model in which the bound does not apply',
  fix: 'needsThirds asks whether the bound applies. Return false for a model that is both synchronous and signed, and true for the other three.',
  step: 4,
};
