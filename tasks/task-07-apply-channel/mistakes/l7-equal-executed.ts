import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-EQUAL-EXECUTED',
  title: "a retry of a client's latest request is executed again, and only older requests are skipped",
  fix: "A seq equal to the session's is a retry. Execute a command only if its seq is strictly higher, and give a retry the saved result.",
  step: 3,
};
