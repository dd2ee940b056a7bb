import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-COUNTS-REJECTIONS',
  title: 'a rejection counts as a vote',
  fix: 'Return before you count if reply.voteGranted is false.',
  step: 4,
};
