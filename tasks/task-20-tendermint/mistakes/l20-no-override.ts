import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-NO-OVERRIDE',
  title: 'the validator keeps to its lock, although the proposal has proof from a later round',
  fix: 'Prevote for a valid value if lockedRound is at most the validRound of a proven proposal. That quorum shows that your locked value was not decided.',
  step: 6,
};
