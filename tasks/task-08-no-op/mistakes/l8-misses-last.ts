import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-MISSES-LAST',
  title: "the check for this term's no-op misses the last entry of the log",
  fix: 'Log indices start at 1, so ctx.log.lastIndex(state) is the last entry itself. Pass it to ctx.log.termAt without subtracting 1, and include it in any loop.',
  step: 2,
};
