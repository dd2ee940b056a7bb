import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-NO-LOG-CHECK',
  title: 'a vote can be granted without the comparison of the logs',
  fix: "Require isUpToDate(message, your own log's end) for every vote. If votedFor is tested with ||, put that test in parentheses, because && binds tighter.",
  step: 1,
};
