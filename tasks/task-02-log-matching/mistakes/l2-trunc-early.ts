import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-TRUNC-EARLY',
  title: 'the log is truncated one entry too early, so a matching entry is deleted',
  fix: "truncateFrom deletes the entry at its index too. The entry at prevLogIndex matches and stays, and the message's first entry belongs at prevLogIndex + 1.",
  step: 2,
};
