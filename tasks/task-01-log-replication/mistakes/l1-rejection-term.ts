import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-REJECTION-TERM',
  title: 'the leader looks for a higher term only in rejections',
  fix: 'Compare reply.term with currentTerm at the top of the function, before you look at success.',
  step: 6,
};
