import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-VOTE-ON-REJECT',
  title: 'votedFor is set although the request is rejected',
  fix: 'Set votedFor only on the path that grants the vote. After a rejection, the vote must stay free, or with the candidate that has it.',
  step: 1,
};
