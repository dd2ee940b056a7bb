import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-ONE-EVENT',
  title: 'only one event of a step is added to the history or checked, although a step can have several',
  fix: 'Append all events of happened, and check each of them. Passing the whole new history to checkTrace does that.',
  step: 5,
  affects: ['explore'],
};
