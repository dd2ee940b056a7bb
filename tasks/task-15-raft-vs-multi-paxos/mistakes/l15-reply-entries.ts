import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-REPLY-ENTRIES',
  title: 'the entries in a reply or in an election message are left out',
  fix: 'Return the entries of readMessage for every message. A promise and the reply to a catchUp carry entries too.',
  step: 2,
};
