import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-BY-COMMAND',
  title: 'entries are compared by their commands, not by their terms',
  fix: 'Compare only the terms. Index and term identify an entry, and two different entries can have the same command.',
  step: 3,
};
