import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-LIE-INVERTED',
  title: 'the nodes in behaviour.to get the original message, and the others get the conflicting one',
  fix: 'Swap the two cases: behaviour.to lists the nodes that are lied to.',
  step: 5,
};
