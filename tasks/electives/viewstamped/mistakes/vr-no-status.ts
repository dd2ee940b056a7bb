import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-NO-STATUS',
  title: "a replica moves to a view, but keeps the status 'normal'",
  fix: "Set the status to 'view-change' on every move. In normal status, the node would accept operations of a view whose log it doesn't have.",
  step: 1,
};
