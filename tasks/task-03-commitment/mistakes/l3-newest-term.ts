import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-NEWEST-TERM',
  title: "the entry's term is compared with the term of the leader's last entry, not with currentTerm",
  fix: 'Compare termAt(index) with view.currentTerm. A new leader has no entry of its own yet, so its log ends in an earlier term.',
  step: 3,
};
