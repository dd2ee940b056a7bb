import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-MATCH-COUNT',
  title: 'a success counts only the entries in its request, not the log before them',
  fix: 'Add request.prevLogIndex to request.entries.length. A success also confirms every entry up to prevLogIndex.',
  step: 4,
};
