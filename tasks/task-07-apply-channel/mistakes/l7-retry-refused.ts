import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-RETRY-REFUSED',
  title: "a retry of a client's latest request gets an error instead of the saved result",
  fix: 'Treat an equal seq differently from a lower one. The client never got the first reply, so use the result in its session.',
  step: 3,
};
