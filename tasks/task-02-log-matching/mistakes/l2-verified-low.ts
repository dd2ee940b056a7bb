import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-VERIFIED-LOW',
  title: 'the limit for commitIndex is lower than the last entry that the message verifies',
  fix: 'Use prevLogIndex + entries.length as the limit. It includes the previous entry and every entry of the message, whether you had it already or not.',
  step: 4,
};
