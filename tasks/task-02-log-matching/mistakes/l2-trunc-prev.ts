import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-TRUNC-PREV',
  title: 'a conflict later in the message also deletes the matching entries before it',
  fix: 'Truncate at the index of the conflicting entry, prevLogIndex + 1 + i. The entries before it match, and must stay.',
  step: 3,
};
