import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-REPLY-TARGET',
  title: "the reply does not go to the waiter's request",
  fix: 'Call ctx.reply(applied.result, waiter.request), in this order. onApplied runs long after the request arrived, so the node needs the second argument.',
  step: 1,
};
