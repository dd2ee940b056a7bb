import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-FIRST-REQUEST-ONLY',
  title: "a client's new request counts as a retry, or does not replace its session",
  fix: "A request is new if its seq is above the session's. Execute it, and store its seq and result as the new session.",
  step: 1,
};
