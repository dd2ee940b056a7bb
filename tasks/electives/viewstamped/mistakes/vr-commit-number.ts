import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-COMMIT-NUMBER',
  title: 'the new primary does not take the highest commit number of all f + 1 replicas',
  fix: 'Take the maximum over all DoViewChanges and your own commit number, separately from choosing the log. The replica with the best log may not have heard of the latest commit.',
  step: 2,
};
