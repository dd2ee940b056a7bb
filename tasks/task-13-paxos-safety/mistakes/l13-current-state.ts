import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-CURRENT-STATE',
  title: 'the check for chosen values looks only at what the acceptors hold now',
  symptom:
    'A value is chosen. Then one of its voters accepts another value, which is chosen too. No single state ' +
    'shows two majorities, so the checker misses the violation.',
  why: 'An acceptor stores only its last vote, so it seems natural for the checker to do the same.',
  hints: [
    'S1 and S2 accept "a" under ballot 1; then S2 and S3 accept "b" under ballot 2. How many values were chosen, and how many of them can you see in the last state?',
    "At most one value may be chosen in the whole history (Paxos Made Simple §2.1, P2). An acceptor's earlier " +
      'vote still counts after it votes again.',
    'Collect the votes for each ballot, and never remove any. When a ballot gets a majority, compare its value ' +
      'with every value chosen earlier.',
  ],
  fixes: {
    checkTrace:
      'Collect the votes for each ballot, and never remove any. When a ballot gets a majority, compare its value with every value chosen earlier.',
    explore:
      "Keep every vote in a visit's history, even after its acceptor votes again. Use that whole history to check the rules and to count statesWithChoice. The model's state omits overwritten votes.",
  },
  source: 'Paxos Made Simple §2.1, §2.2 (P2)',
  step: 2,
  affects: ['explore', 'checkTrace'],
};
