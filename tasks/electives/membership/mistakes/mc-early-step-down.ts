import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-EARLY-STEP-DOWN',
  title: 'a leader steps down before its own removal is committed',
  fix: "Step down only once the configuration's index is at most state.commitIndex. Until then, this leader must replicate that entry.",
  step: 4,
};
