import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-COLLIDE',
  title: 'two proposers can create the same ballot',
  symptom:
    'Two values are proposed under one ballot. Some acceptors accept one value and some the other, without ' +
    'breaking any rule. A learner that counts acceptances for that ballot may learn either value.',
  why: 'A counter gives increasing ballots, which seems enough. But every proposer counts 1, 2, 3. An integer that keeps one digit for the name works only up to C9.',
  hints: [
    'Which two proposers get the same ballot? What should have made their ballots differ?',
    'Each proposal needs its own ballot, so no two proposers may share one (Paxos Made Simple §2.2, §2.5).',
    "Build a ballot from a higher round and the proposer's name, so that no two proposers get the same one. An integer also works, if it encodes both and reserves enough digits for names up to C99.",
  ],
  source: 'Paxos Made Simple §2.5',
  step: 1,
  affects: ['nextBallot'],
};
