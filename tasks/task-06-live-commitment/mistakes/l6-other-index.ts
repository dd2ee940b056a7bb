import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-OTHER-INDEX',
  title: 'a client gets the result of an entry with another index than its own',
  fix: 'Reply only to waiters whose index equals applied.index. Neither commitIndex nor lastApplied says which entry this result belongs to.',
  step: 1,
};
