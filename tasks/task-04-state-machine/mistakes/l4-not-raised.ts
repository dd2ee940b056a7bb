import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-NOT-RAISED',
  title: 'the entries are applied, but lastApplied is not raised',
  fix: 'Set state.lastApplied to the index of each entry once its command has run. Raising a local copy changes nothing in the state.',
  step: 2,
};
