import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-CONFLICT-ONLY',
  title: 'a conflicting entry is deleted, but the entry that replaces it is not stored',
  fix: "After you truncate, append the message's entry for that index too. A conflict and a missing entry both end with an append.",
  step: 2,
};
