import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-PRECOMMIT-EARLY',
  title: 'the validator precommits before it has prevoted in this round',
  fix: "Precommit only if state.step is 'prevote', also after a quorum for nil. Keep the votes, and try the rule again after your prevote.",
  step: 2,
};
