import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-HALF-WRITE',
  title: 'a write saves the new height together with the round and step of the old height',
  fix: "After a decision, set the height, round 0 and the step 'propose' first, and persist only then. A crash can come right after any write.",
  step: 7,
};
