import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-WRONG-ERROR',
  title: 'a command fails with the error of another command',
  fix: "Use 'held' only for an acquire, 'not-holder' for a renew or release, and 'stale' for an expire, even if the lock is free.",
  step: 1,
};
