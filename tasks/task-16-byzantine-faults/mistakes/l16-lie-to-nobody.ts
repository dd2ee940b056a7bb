import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-LIE-TO-NOBODY',
  title: 'an equivocating server sends the original even to the nodes in behaviour.to',
  fix: 'If behaviour.to includes out.to, return the result of view.lies.contradict in a list. It returns a new message, and leaves the original unchanged.',
  step: 5,
};
