import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-STOPS-SHORT',
  title: 'the entry at commitIndex is not applied: applying stops one entry too early',
  fix: 'commitIndex is itself committed. Apply from lastApplied + 1 up to and including commitIndex.',
  step: 1,
};
