import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-LOWEST-REPORT',
  title: 'the reported vote with the lowest ballot wins, instead of the one with the highest',
  fix: 'ctx.compare(a, b) is positive if a is higher. Keep the higher vote; if you sort with ctx.compare(a, b), that is the last one.',
  step: 1,
};
