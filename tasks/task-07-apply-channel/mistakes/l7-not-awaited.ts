import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-NOT-AWAITED',
  title: "ctx.execute is not awaited, so its promise is used as the command's result",
  fix: "Await ctx.execute before you raise lastApplied or start the next command. Use a while or for loop, because forEach doesn't wait for its callback.",
  step: 1,
};
