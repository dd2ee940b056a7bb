import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-TERM-INDEX',
  title: 'the code checks the term of the entry just before or after the one that it commits',
  fix: 'termAt takes a log index, which starts at 1, like the result of quorumMatch. Pass that index unchanged.',
  step: 2,
};
