import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-PRECOMMIT-TIMEOUT-STEP',
  title: 'the precommit timeout is ignored unless the validator has precommitted',
  fix: "Let the 'precommit' timeout start the next round in every step. Only the other two timeouts must match state.step.",
  step: 3,
};
