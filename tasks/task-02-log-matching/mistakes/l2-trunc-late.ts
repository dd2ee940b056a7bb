import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-TRUNC-LATE',
  title: 'the log is truncated one entry too late, so the first conflicting entry stays',
  fix: "The message's first entry belongs at index prevLogIndex + 1, which is array position prevLogIndex. Delete the entry that it replaces, too.",
  step: 2,
};
