import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-TIMEOUT-UNCAUGHT',
  title: 'an RpcTimeout is not caught, so the operation ends with an exception',
  fix: 'Put await ctx.rpc inside the try, and treat RpcTimeout as an unknown outcome. Without that await, the promise is rejected after the try has ended.',
  step: 4,
  affects: ['perform'],
};
