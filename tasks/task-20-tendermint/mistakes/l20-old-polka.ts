import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-OLD-POLKA',
  step: 6,
  title: 'a prevote quorum that is older than the lock releases the lock',
  symptom:
    'A validator locked a value in round 1, and then sees a prevote quorum for another value from round 0. It prevotes that other value, although round 1 may have decided the locked value.',
  why: 'The code only checks that the prevotes exist. But prevotes from before lockedRound say nothing about what was decided in lockedRound.',
  hints: [
    'B has a prevote quorum in round 0, and you locked A in round 1. Which of the two values may have been decided?',
    "A locked validator prevotes another value only if that value's prevote quorum is from the round of the lock, or from a later round (Buchman, Kwon & Milosevic 2018, line 29 of the paper's Algorithm 1).",
    'In the branch for validRound ≥ 0, check lockedRound <= validRound before you prevote another value. Otherwise prevote nil.',
  ],
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, line 29',
};
