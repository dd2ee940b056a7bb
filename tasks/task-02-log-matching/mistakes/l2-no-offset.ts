import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-NO-OFFSET',
  title: "the message's entries are placed as if they started at entry 1, without adding prevLogIndex",
  fix: 'Entry i of the message, counted from 0, belongs at log index prevLogIndex + 1 + i. Use that index to compare and to truncate.',
  step: 2,
};
