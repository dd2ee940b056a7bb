import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-WAITERS-READ-EARLY',
  title: 'the waiters are looked up before the command runs, so a step-down meanwhile leads to a second reply',
  fix: 'Read state.waiting only after await ctx.execute. Other handlers may reply to waiters, remove them or add new ones during the await.',
  step: 2,
};
