import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-ONLY-LAST-RETRY',
  title: "a late retry of a client's older request is executed again",
  fix: "Treat every seq that is not above the session's as a retry. A delayed copy can be chosen after the client's next request.",
  step: 1,
};
