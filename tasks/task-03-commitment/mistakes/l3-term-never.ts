import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-TERM-NEVER',
  title: 'the term check rejects entries of the current term, so they are never committed',
  fix: "An entry passes the check if termAt(index) equals currentTerm. No entry in the leader's log has a higher term.",
  step: 2,
};
