import type { Evidence, Mistake } from '#mistake';

/**
 * Whether a test case about voting power failed because the validator voted for or decided the proposed value 'A' too
 * early, or did not vote or decide at all.
 */
const miscountsVotingPower = ({ rows }: Evidence): boolean =>
  rows({
    test: 'counts voting power, strictly more than two thirds',
    kind: ['no-vote', 'no-decision', 'wrong-vote', 'wrong-decision'],
  }).some(({ details: { value } }) => value === undefined || value === 'A');

export const mistake: Mistake = {
  id: 'L20-GE',
  title: 'two thirds of the voting power are taken for more than two thirds',
  symptom:
    'A quorum is reached one vote too early, or the code counts validators instead of their voting power. As soon as a third is faulty, two quorums need not share a correct validator, and the chain forks.',
  why: 'With four equal validators, three are more than two thirds whichever way you count, so nothing shows. With three, six or nine validators, or with unequal power, the smallest slip matters.',
  fix: 'Add up the voting power of the different validators behind a vote, and compare 3 · power > 2 · total: in whole numbers, and strictly.',
  hints: [
    'Six validators of equal power: how many prevotes make a quorum? And what if one validator has 4 of 7 units of power?',
    'With n > 3f in units of voting power, a quorum is more than two thirds, or 2f + 1 of 3f + 1. Any two quorums share more than f, and so a correct validator (Buchman, Kwon & Milosevic 2018, §2.1).',
    'Write one function for quorums: sum ctx.power over the different voters, and return 3 * sum > 2 * ctx.totalPower. Use it for prevotes and precommits alike.',
  ],
  source: 'Buchman, Kwon & Milosevic 2018, §2.1',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a quorum is reached with two thirds or less of the power',
      seen: miscountsVotingPower,
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a validator decided with no more than two thirds of the power, even with all rounds together',
      seen: ({ tendermint }) => tendermint.decisions.some(({ inAll, total }) => 3 * inAll <= 2 * total),
    },
  ],
};
