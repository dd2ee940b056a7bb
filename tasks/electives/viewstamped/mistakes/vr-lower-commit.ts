import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-LOWER-COMMIT',
  title: "a StartView's commit number replaces the replica's own, even if it is lower",
  fix: 'Take the higher of the two. The new primary may not have heard of a commit that this replica has already applied.',
  step: 3,
};
