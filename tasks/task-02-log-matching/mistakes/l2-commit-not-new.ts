import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-COMMIT-NOT-NEW',
  title: 'a message that changes the log does not update commitIndex',
  fix: 'Update commitIndex after you have stored the entries, on every path that replies with success. Do not return from the code that stores them.',
  step: 4,
};
