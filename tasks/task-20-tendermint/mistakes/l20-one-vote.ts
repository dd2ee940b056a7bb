import type { Evidence, Mistake } from '#mistake';

/** Whether a quorum is missed only in the test cases where one of its validators has also voted for something else. */
const ignoresSecondVote = ({ rows }: Evidence): boolean =>
  [
    { test: 'locks and precommits what more than two thirds have prevoted', kind: 'no-vote' },
    { test: 'decides what more than two thirds have precommitted in one round', kind: 'no-decision' },
  ].some(
    (filter) =>
      rows(filter).length > 0 && rows(filter).length === rows({ ...filter, tag: 'equivocating-voter' }).length,
  );

export const mistake: Mistake = {
  id: 'L20-ONE-VOTE',
  title: 'of two votes of one validator, only one is kept',
  symptom:
    'A liar tells some validators that it precommits a value, and others that it doesn’t. The first group decides and moves on. The others get its second vote later, ignore it, and never decide.',
  why: 'A correct validator votes once a round, so it seems enough to store one vote for each validator. But a faulty one may vote twice. If others have decided or locked a value by one of its votes, that vote must count here as well.',
  fix: 'Keep both votes. Each counts for its own id; where any vote will do, the validator counts once.',
  hints: [
    'S1’s precommit for nil reaches you first, then its precommit for A. S2 has decided A with the latter, and is at the next height. Who else will ever send you a third precommit for A?',
    'Line 49 asks for 2f + 1 precommits for id(v), whatever else their signers have said. And what one correct process has received, all correct ones receive in the end (Buchman, Kwon & Milosevic 2018, §2.1, Algorithm 1).',
    'Store votes by round, kind and id, with a set of validators for each, instead of one vote for each validator.',
  ],
  source: 'Buchman, Kwon & Milosevic 2018, §2.1, Algorithm 1, line 49',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a vote doesn’t count because its validator has voted for something else before',
      seen: ignoresSecondVote,
    },
  ],
};
