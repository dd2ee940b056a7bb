import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-SAVES-COVERED',
  title: "a result is saved for an entry that a snapshot has covered, and overwrites the snapshot's session",
  fix: 'Save the session only after you have checked lastApplied again, at the moment when you raise it. The snapshot may already hold a later request of that client.',
  step: 3,
};
