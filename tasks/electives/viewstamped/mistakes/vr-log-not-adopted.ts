import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-LOG-NOT-ADOPTED',
  title: "a replica enters a view, but keeps its old log instead of that view's log",
  fix: "Replace state.log with a copy of the view's log whenever you enter a view, even if that log is shorter. Your own may hold operations that the view has dropped.",
  step: 2,
};
