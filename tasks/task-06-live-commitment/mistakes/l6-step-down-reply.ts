import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-STEP-DOWN-REPLY',
  title: "on a step-down, the waiters' requests don't get exactly the reply that their outcome is unknown",
  fix: "Call ctx.reply({ ok: false, error: 'unknown' }, waiter.request) for each waiter. Check the spelling of the error, and pass the request as the second argument.",
  step: 4,
};
