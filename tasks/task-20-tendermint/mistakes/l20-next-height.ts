import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-NEXT-HEIGHT',
  step: 2,
  title: 'the lock or the valid value is not fully reset at a new height',
  symptom:
    'The validators decide height 1, and then stall. They prevote nil because of a lock from the previous height, or propose its value again.',
  why: 'The lock must survive new rounds and restarts, so it is easy to keep it for too long. It is also easy to reset a value and forget its round.',
  hints: [
    'You locked A in round 0 of height 1, and decided it. Height 2 begins. Which of your variables still describe height 1?',
    "A lock protects a decision at one height only. The paper's line 53 resets lockedRound, lockedValue, validRound and validValue (Buchman, Kwon & Milosevic 2018, Algorithm 1).",
    'Where you increase the height, set lockedValue and validValue to null, and lockedRound and validRound to -1. Do so before you start round 0 and before you persist.',
  ],
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, line 53',
};
