import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-LAST-PROMISE-ONLY',
  title: 'the new leader uses the reports of only one promise',
  fix: 'Store the accepted list of every promise, and go through all of them when you take over. Only one server of the majority may know a chosen value.',
  step: 4,
};
