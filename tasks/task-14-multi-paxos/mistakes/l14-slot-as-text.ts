import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-SLOT-AS-TEXT',
  title: 'a promise reports a slot as a string',
  fix: 'Convert each key of state.accepted with Number. Object.entries and for...in give strings, even for numeric keys.',
  step: 2,
};
