import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-COMPARE',
  title: 'ballots are not ordered by round first, as a number, and then by name',
  symptom:
    "Round 10 compares as lower than round 9, or two different ballots compare as equal. Then proposers can't " +
    'get above an old ballot, or an acceptor honours the wrong promise.',
  why:
    'JavaScript\'s < and > convert arrays and objects to strings, and "10" sorts before "9". With one-digit ' +
    'rounds, the result can still look right.',
  hints: [
    'What does compareBallots return for rounds 9 and 10? And for two proposers in the same round?',
    'Ballots are totally ordered: if two ballots differ, one of them is higher (Paxos Made Simple §2.2).',
    "If the rounds differ, return their difference. Otherwise compare the names and return -1, 0 or 1. Don't " +
      'compare whole ballots with < or >, unless they are integers.',
  ],
  source: 'Paxos Made Simple §2.2',
  step: 1,
  affects: ['compareBallots'],
};
