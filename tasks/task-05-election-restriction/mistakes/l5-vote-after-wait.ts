import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-VOTE-AFTER-WAIT',
  title: 'the term or the vote is checked before an await, and not again before the vote is granted',
  fix: 'Decide and record the vote before the first await, or repeat every check after it. Another request may be handled while you wait.',
  step: 2,
};
