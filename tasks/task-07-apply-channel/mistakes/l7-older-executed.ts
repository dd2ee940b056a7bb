import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-OLDER-EXECUTED',
  title: "a request with a seq below its client's highest is executed",
  fix: "Execute a request only if its seq is higher than the session's. Skip a lower seq too, not only an equal one, and leave the session unchanged.",
  step: 3,
};
