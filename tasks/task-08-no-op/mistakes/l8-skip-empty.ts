import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-SKIP-EMPTY',
  title: 'the no-op is skipped if the log is empty',
  fix: 'Append the no-op even if there is no last entry. Look for an early return on an empty log, or on a last index or term of 0.',
  step: 1,
};
