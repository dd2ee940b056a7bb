import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-MISSING-SKIPPED',
  title: 'entries are stored only after a conflict, not if the log simply ends before them',
  fix: 'Treat a missing entry like a conflicting one: append from there on. termAt gives undefined for it, which differs from every term.',
  step: 2,
};
