import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-VERIFIED-HIGH',
  title: 'the limit for commitIndex is one entry past the last one that the message verifies',
  fix: "Use prevLogIndex + entries.length as the limit, without + 1. That is already the index of the message's last entry.",
  step: 4,
};
