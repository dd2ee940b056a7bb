import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-CURRENT-ROUND',
  title: 'only the current round can decide',
  symptom:
    'The last precommits of a round arrive when the validator is already in the next one. It ignores them and is left behind: the others have decided and moved on.',
  why: 'Votes of other rounds look out of date. For prevoting they are. But a value that more than two thirds have precommitted in any one round is decided for good.',
  fix: 'Keep the votes of all rounds of the height, and try the rule for deciding on each round.',
  hints: [
    'S4 is in round 1, and the third precommit for A in round 0 arrives. Can this height still decide anything else?',
    'Line 49 asks for a proposal and 2f + 1 precommits in a round r, and r may be any round (Buchman, Kwon & Milosevic 2018, Algorithm 1).',
    'Throw away no vote of this height. In the rule for deciding, go through all rounds that you have heard of, not just state.round.',
  ],
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, line 49',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'precommits of an earlier round don’t decide',
      seen: ({ rows }) =>
        rows({ test: 'decides in whichever round that was', tag: 'earlier-round-precommits', kind: 'no-decision' })
          .length > 0 &&
        rows({ test: 'decides what more than two thirds have precommitted in one round', kind: 'no-decision' })
          .length === 0,
    },
  ],
};
