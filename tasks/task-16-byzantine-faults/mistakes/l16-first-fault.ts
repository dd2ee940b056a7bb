import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-FIRST-FAULT',
  title: 'a weaker fault class is returned, although other observations prove a stronger one',
  fix: "Don't return at the first fault. Search the whole list for a conflict, then for an omission, and only then for a crash.",
  step: 1,
};
