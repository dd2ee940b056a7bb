import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-ERROR-NOT-SAVED',
  title: 'only successful results are saved, so the retry of a failed request is executed again',
  fix: 'Save the seq and the result of every request that you execute, also an error. The client may already have acted on that error.',
  step: 2,
};
