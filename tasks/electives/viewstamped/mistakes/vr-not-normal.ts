import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-NOT-NORMAL',
  title: "a replica adopts a view's log, but its status does not become 'normal'",
  fix: "Set the status to 'normal' whenever you enter a view. Until then, the node handles no operations.",
  step: 2,
};
