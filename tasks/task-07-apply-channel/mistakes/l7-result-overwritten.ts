import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-RESULT-OVERWRITTEN',
  title: "a retry overwrites the saved result with the no-op's, so the next retry gets the wrong result",
  fix: 'Save seq and result only for a command that you have really executed. A skipped command must leave the session unchanged.',
  step: 3,
};
