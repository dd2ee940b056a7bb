import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-STOPS-AT-SNAPSHOT',
  title: 'applying stops when a snapshot covers the running command, although later entries are committed',
  fix: 'When lastApplied has moved during the await, drop only that result and go on with the next iteration. A return also skips the line that clears your flag.',
  step: 1,
};
