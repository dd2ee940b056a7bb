import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-CURRENT-ROUND',
  step: 2,
  title: 'only precommits of the current round lead to a decision',
  symptom:
    'The last precommits of a round arrive when the validator is already in the next one. It ignores them and is left behind: the others have decided and moved on.',
  why: 'Votes from earlier rounds look stale. But a value is decided once more than two thirds have precommitted it in any one round.',
  fix: 'Keep the votes of all rounds at this height, and check the decision rule for each round.',
  hints: [
    'S4 is in round 1, and the third precommit for A in round 0 arrives. Can this height still decide anything else?',
    "The paper's line 49 asks for a proposal and 2f + 1 precommits in a round r, and r may be any round (Buchman, Kwon & Milosevic 2018, Algorithm 1).",
    'Keep every vote of this height. In the decision rule, loop over all rounds for which you have messages, not just state.round.',
  ],
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, line 49',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the validator does not decide on a quorum of precommits from an earlier round',
      seen: ({ rows }) =>
        rows({ tag: 'earlier-round-precommits', kind: 'no-decision' }).length > 0 &&
        rows({
          test: 'decides a value after a quorum of precommits in one round',
          withoutTag: 'earlier-round-precommits',
          kind: 'no-decision',
        }).length === 0,
    },
    {
      kind: 'test',
      weight: 0,
      says: 'the validator does not decide on a quorum of precommits from a later round',
      seen: ({ rows }) => rows({ tag: 'later-round-precommits', kind: 'no-decision' }).length > 0,
    },
  ],
};
