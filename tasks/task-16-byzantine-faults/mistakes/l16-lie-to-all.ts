import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-LIE-TO-ALL',
  title: 'a node outside behaviour.to also gets the conflicting message',
  fix: 'Return the original unless behaviour.to includes out.to. If all nodes get the same lie, they still agree.',
  step: 5,
};
