import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-NIL-WITHOUT-PROOF',
  title: 'the validator prevotes nil at once if the proof is missing, instead of waiting for the proof or the timeout',
  fix: "Don't vote yet, and stay in the step 'propose'. Try the rule again when prevotes arrive. If none do, the 'propose' timeout makes you prevote nil.",
  step: 6,
};
