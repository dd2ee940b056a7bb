import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-VOTE-BLOCKS-READS',
  title: 'a late vote makes the leader refuse reads again, although its no-op is committed',
  fix: 'Change what you record about the no-op only when you append one. Do it after the check that this term has no no-op yet.',
  step: 4,
};
