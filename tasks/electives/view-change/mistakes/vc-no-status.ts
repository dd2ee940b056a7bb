import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-NO-STATUS',
  title: "a replica moves to a view, but keeps the status 'normal'",
  fix: "Set state.status to 'changing' on every move. That stops the node from voting, so that the VIEW-CHANGE stays complete.",
  step: 4,
};
