import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-VALID-LOCKED',
  step: 5,
  title: 'a value is not proposed again if its quorum or its proposal arrived after the validator had precommitted nil',
  symptom:
    'More than two thirds prevote A, but this validator has already precommitted nil. In the next round it proposes a new value. The validators that locked A prevote nil, so the round is wasted.',
  why: "lockedValue and validValue are usually equal, and older versions of the protocol had only the lock. But lockedValue limits this validator's votes, while validValue is the value that the others can accept.",
  hints: [
    'You have precommitted nil, and now the last prevote for A arrives. It is too late for you to lock A. Who else may have locked it?',
    "A prevote quorum for the round's proposal makes it the valid value, even if the validator has already precommitted. A proposer proposes its valid value (Buchman, Kwon & Milosevic 2018, lines 16, 36, 42 and 43 of the paper's Algorithm 1).",
    "Set validValue and validRound whenever a quorum has prevoted this round's proposal, also in step precommit. Only the lock and the precommit need step prevote. Propose validValue with validRound, not lockedValue.",
  ],
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, lines 16, 36 to 43',
};
