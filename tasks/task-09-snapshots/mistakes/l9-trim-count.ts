import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-TRIM-COUNT',
  title: 'the trimmed message leaves out the wrong number of entries',
  fix: "Leave out the first lastDiscardedIndex - prevLogIndex entries. The message's first entry has index prevLogIndex + 1.",
  step: 4,
};
