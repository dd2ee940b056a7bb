import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-LIE-TO-FIRST',
  title: 'only one of the nodes in behaviour.to gets the conflicting message',
  fix: 'behaviour.to is a list. Test whether it includes out.to.',
  step: 5,
};
