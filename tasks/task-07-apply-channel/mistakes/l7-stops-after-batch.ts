import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-STOPS-AFTER-BATCH',
  title: 'one call applies only some of the committed entries, and the rest wait for another call',
  fix: 'Keep applying until lastApplied reaches commitIndex. One call may cover many entries, and no further call may come.',
  step: 1,
};
