import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-APPENDS-LATE',
  title: 'the command is appended after an await, although this server may no longer be the leader',
  fix: 'Append before the first await. Or check afterwards that role is still leader, and that currentTerm has not changed.',
  step: 3,
};
