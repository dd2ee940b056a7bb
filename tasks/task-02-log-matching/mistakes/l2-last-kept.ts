import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-LAST-KEPT',
  title: 'the log is not truncated if only its last entry conflicts',
  fix: 'Truncate also if the index equals your last index. You need no length test: truncateFrom does nothing if the log ends before the index.',
  step: 2,
};
