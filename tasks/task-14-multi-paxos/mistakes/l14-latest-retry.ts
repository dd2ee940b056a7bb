import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-LATEST-RETRY',
  title: "a retry of a client's latest request is executed again, although retries of older ones are skipped",
  fix: "Treat a seq that equals the session's as a retry too. That is the usual case: the client repeats the request whose reply it missed.",
  step: 1,
};
