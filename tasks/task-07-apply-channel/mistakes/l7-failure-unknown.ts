import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-FAILURE-UNKNOWN',
  title: "a client whose command failed doesn't get that failure as its reply",
  fix: "Send the state machine's result whether ok is true or false. Use 'unknown' only if the waiter's term differs from the entry's.",
  step: 2,
};
