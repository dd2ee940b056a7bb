import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-LOCK-STAYS-OLD',
  title: 'lockedValue or lockedRound keeps its old value when the validator precommits a value in a later round',
  fix: 'Set both fields at every precommit for a value, even if you are already locked, and even on the same value. The lock is your last precommit.',
  step: 4,
};
