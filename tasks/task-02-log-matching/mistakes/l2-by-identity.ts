import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-BY-IDENTITY',
  title: 'entries that the log already has count as conflicts, as if they were compared as objects',
  fix: 'Compare the terms of the two entries. An entry in a message is a copy, so it is never === to the entry in your log.',
  step: 3,
};
