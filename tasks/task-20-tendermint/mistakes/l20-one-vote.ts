import type { Evidence, Mistake } from '#mistake';

/** Whether a quorum is missed only in the test cases where one of its validators has also voted for something else. */
const ignoresSecondVote = ({ rows }: Evidence): boolean =>
  [
    { test: 'locks and precommits a value after a quorum of prevotes', kind: 'no-vote' },
    { test: 'decides a value after a quorum of precommits in one round', kind: 'no-decision' },
  ].some(
    (filter) =>
      rows(filter).length > 0 && rows(filter).length === rows({ ...filter, tag: 'equivocating-voter' }).length,
  );

export const mistake: Mistake = {
  id: 'L20-ONE-VOTE',
  step: 2,
  title: 'only one vote of an equivocating validator is kept',
  symptom:
    'A Byzantine validator sends some validators a precommit for a value, and sends the others a conflicting precommit. The first group decides and moves on. The others later receive the precommit for the value, ignore it, and never decide.',
  why: 'A correct validator votes once per step and round, so storing one vote per validator seems enough. But a faulty validator may vote twice. Others may have decided or locked a value because of either vote, so both must count.',
  fix: 'Keep both votes, and count each for its own id. In rules that count votes for any value, count the validator once.',
  hints: [
    "S1's precommit for nil reaches you first, then its precommit for A. S2 used the second precommit to decide A, and is now at the next height. Where else could you get a third precommit for A?",
    "A decision needs 2f + 1 precommits for one value, even if their signers also voted for something else. Every message that one correct validator receives eventually reaches all correct validators (Buchman, Kwon & Milosevic 2018, §2.1, and line 49 of the paper's Algorithm 1).",
    'Store votes by round, kind and id, with a set of validators for each, instead of one vote for each validator. In rules that count votes for any value, count each validator once.',
  ],
  source: 'Buchman, Kwon & Milosevic 2018, §2.1, Algorithm 1, line 49',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the code ignores a vote because its signer has already voted for something else',
      seen: ignoresSecondVote,
    },
  ],
};
