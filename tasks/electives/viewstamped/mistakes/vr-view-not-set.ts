import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-VIEW-NOT-SET',
  title: "a replica adopts a view's log, but keeps its old view number",
  fix: 'Set state.view whenever you enter a view. The replica may not have moved to that view before.',
  step: 3,
};
