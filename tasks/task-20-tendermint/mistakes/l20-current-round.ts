import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-CURRENT-ROUND',
  step: 2,
  title: 'precommits of an earlier or a later round do not lead to a decision',
  symptom:
    'The last precommits of a round arrive when the validator is already in the next one. It ignores them and is left behind: the others have decided and moved on.',
  why: 'Votes from earlier rounds look stale. But a value is decided once more than two thirds have precommitted it in any one round.',
  hints: [
    'S4 is in round 1, and the third precommit for A in round 0 arrives. Can this height still decide anything else?',
    "The paper's line 49 asks for a proposal and 2f + 1 precommits in a round r, and r may be any round (Buchman, Kwon & Milosevic 2018, Algorithm 1).",
    'Keep every vote of this height. In the decision rule, loop over all rounds for which you have messages, not just state.round.',
  ],
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, line 49',
};
