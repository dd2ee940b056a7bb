import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-LOCK-RESET',
  step: 4,
  title: 'the validator ignores or loses its lock in a later round',
  symptom:
    'A validator precommits A, and then prevotes a new value in the next round. If other validators have already decided A, two different values may be decided.',
  why: 'Each round looks like a fresh start, so the code resets all variables; or it never set the lock. But later rounds must respect what an earlier one may have decided.',
  hints: [
    'Your validator has precommitted a value, and the next round proposes another. Which part of its state should still record the first value? Does your code keep it, and read it before it prevotes?',
    "A validator that precommits a value locks it, and the lock lasts through the later rounds of that height. While it is locked, it prevotes nil for any other new value (Buchman, Kwon & Milosevic 2018, lines 22 to 26, 38 and 39 of the paper's Algorithm 1).",
    'Before you prevote a new value, check that lockedRound is -1, or that the value has the same ctx.idOf as lockedValue. Otherwise prevote nil. For that to work, set lockedValue and lockedRound when you precommit a value, and reset them only at a new height.',
  ],
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, lines 12, 38, 53',
};
