import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-COMMITS-EARLY',
  title: 'the leader commits a new entry as soon as it has appended it',
  fix: 'Leave commitIndex alone. The node raises it once a majority has the entry.',
  step: 3,
};
