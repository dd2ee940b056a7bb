import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-RESTORE-MERGES',
  title: 'restore merges the snapshot into the old state, instead of replacing it',
  fix: 'Assign the copies to state.machine and state.sessions. A merge keeps whatever the snapshot no longer has.',
  step: 2,
};
