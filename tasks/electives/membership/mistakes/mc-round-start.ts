import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-ROUND-START',
  title: 'a new round keeps the start time of the previous one, so it never counts as short',
  fix: 'Give each round its own start time, ctx.now(), together with its new target.',
  step: 5,
};
