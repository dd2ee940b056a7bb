import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-NOOP-RESULT',
  title: "a retry gets the no-op's result instead of the saved result of its request",
  fix: "Ignore what the no-op returns. Keep each executed request's result in the session, and use that for ctx.apply and for the reply.",
  step: 3,
};
