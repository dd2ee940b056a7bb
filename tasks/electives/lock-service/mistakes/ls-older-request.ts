import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-OLDER-REQUEST',
  title: "a request with a lower seq than its client's latest is not simply rejected as 'stale'",
  fix: "Return the error 'stale' before you execute or save anything. It is a delayed copy, and the saved seq and result belong to a later request.",
  step: 2,
};
