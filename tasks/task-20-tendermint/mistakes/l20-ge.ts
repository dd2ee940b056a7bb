import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-GE',
  step: 2,
  title: 'two thirds of the voting power, or less, counts as a quorum',
  symptom:
    'The code reaches a quorum one vote too early. Two quorums may then share no correct validator, so the chain can fork.',
  why: 'With four equal validators, the quorum is three either way. The bug shows only with three, six or nine validators, or with unequal voting power.',
  hints: [
    'Six validators of equal power: how many prevotes make a quorum? And what if one validator has 4 of 7 units of power?',
    'A quorum has more than two thirds of the voting power, so any two quorums share more than a third. The faulty validators have less than that, so a correct one is in both (Buchman, Kwon & Milosevic 2018, §2.1).',
    'A quorum is strictly more than two thirds: test 3 * power > 2 * ctx.totalPower, not >=. Use that one test for prevotes and precommits alike.',
  ],
  source: 'Buchman, Kwon & Milosevic 2018, §2.1',
};
