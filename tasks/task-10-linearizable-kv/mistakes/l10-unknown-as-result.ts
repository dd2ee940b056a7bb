import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-UNKNOWN-AS-RESULT',
  title: "error 13 is returned as the operation's result, instead of causing a retry",
  fix: 'Return ok only for a success, error 20 or error 22. After error 13, retry with the same seq, and return info if you give up.',
  step: 5,
  affects: ['perform'],
};
