import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-COMMITTED-END',
  title: 'the voter takes its log to end at commitIndex, although the uncommitted entries count too',
  fix: 'Use ctx.log.lastIndex(state). An entry may be committed although this server does not know that yet.',
  step: 1,
};
