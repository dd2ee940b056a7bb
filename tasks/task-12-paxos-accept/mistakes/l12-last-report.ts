import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-LAST-REPORT',
  title: 'the last reported vote wins, even if an earlier promise reports a higher ballot',
  fix: 'Remember the highest acceptedN so far, and replace it and its value only if ctx.compare says that the next one is higher. The operator >= is true for any two ballot objects.',
  step: 1,
};
