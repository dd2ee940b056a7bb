import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-CHECK-BEFORE-WAIT',
  title: 'a snapshot is installed on the basis of a comparison from before an await',
  fix: 'Compare the snapshot with commitIndex and the log after the last await, and install it at once. Newer entries or another snapshot may arrive while you wait.',
  step: 7,
  affects: ['onInstallSnapshot'],
};
