import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-OVERRIDE-REVERSED',
  title: "lockedRound and the proposal's validRound are compared the wrong way round",
  fix: 'A proof overrides the lock if lockedRound <= validRound. Only a quorum that is at least as new as the lock rules out a decision for the locked value.',
  step: 6,
};
