import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-RESTAMP',
  title: 'stored entries get the current term instead of keeping their own',
  fix: 'Append the entries exactly as the message has them. An entry keeps the term in which it was created, in every log.',
  step: 2,
};
