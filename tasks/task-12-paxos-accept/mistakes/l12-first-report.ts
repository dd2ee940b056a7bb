import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-FIRST-REPORT',
  title: 'the first reported vote wins, even if a later promise reports a higher ballot',
  fix: "Compare each acceptedN with the highest so far, using ctx.compare. The operator > doesn't work: it is false for any two ballot objects.",
  step: 1,
};
