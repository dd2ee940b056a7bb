import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-NO-NEXT-ROUND',
  title: 'after a decision, the validator does not start round 0 of the next height',
  fix: "After you have raised the height and reset the state, start round 0 as onStart does: set the round and the step 'propose', and propose if it is your turn.",
  step: 2,
};
