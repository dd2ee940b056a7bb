import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-BOTH-STORIES',
  title: 'a node in behaviour.to gets the original message in addition to the conflicting one',
  fix: 'The returned list replaces the original. Return only the conflicting message, so that each node hears one story.',
  step: 5,
};
