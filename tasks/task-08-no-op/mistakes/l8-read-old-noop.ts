import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-READ-OLD-NOOP',
  title: 'a committed no-op from an earlier term is enough for the leader to serve reads',
  fix: 'Compare the term of the entry at commitIndex with state.currentTerm, instead of looking at commands. Other leaders may have committed more since an older no-op.',
  step: 4,
};
