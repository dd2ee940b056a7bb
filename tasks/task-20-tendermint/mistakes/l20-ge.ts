import type { Evidence, Mistake } from '#mistake';

/**
 * Whether a test case about voting power failed because the validator voted for or decided the proposed value 'A' too
 * early, or did not vote or decide at all. This mistake can't explain a missed quorum of three out of four.
 */
const miscountsVotingPower = ({ rows }: Evidence): boolean =>
  rows({ tag: 'own-vote', kind: 'no-vote' }).length === 0 &&
  rows({
    test: 'requires more than two thirds of the voting power for a quorum',
    kind: ['no-vote', 'no-decision', 'wrong-vote', 'wrong-decision'],
  }).some(({ details: { value } }) => value === undefined || value === 'A');

export const mistake: Mistake = {
  id: 'L20-GE',
  step: 2,
  title: 'the quorum check uses >= instead of >, or ignores voting power',
  symptom:
    'The code reaches a quorum one vote too early, or counts validators instead of voting power. Two quorums may then share no correct validator, so the chain can fork.',
  why: 'With four equal validators, the quorum is three either way. The bug shows only with three, six or nine validators, or with unequal voting power.',
  hints: [
    'Six validators of equal power: how many prevotes make a quorum? And what if one validator has 4 of 7 units of power?',
    'A quorum has more than two thirds of the voting power, so any two quorums share more than a third. The faulty validators have less than that, so a correct one is in both (Buchman, Kwon & Milosevic 2018, §2.1).',
    'Write one function for quorums: sum ctx.power over the different voters, and return 3 * sum > 2 * ctx.totalPower. Use it for prevotes and precommits alike.',
  ],
  source: 'Buchman, Kwon & Milosevic 2018, §2.1',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the code accepts two thirds of the voting power, or less, as a quorum',
      seen: miscountsVotingPower,
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a validator decided with precommits from at most two thirds of the voting power, even counting all rounds',
      seen: ({ tendermint }) => tendermint.decisions.some(({ inAll, total }) => 3 * inAll <= 2 * total),
    },
    {
      kind: 'test',
      weight: 0,
      says: 'the validator precommits or decides a value without a quorum',
      seen: ({ rows }) => rows({ kind: ['wrong-vote', 'wrong-decision'], details: { value: 'A' } }).length > 0,
    },
  ],
};
