import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-TOO-STRONG',
  title: 'a vote is reported because its acceptor has not promised that ballot',
  symptom: 'The checker rejects a correct history, in which an acceptor missed the prepare and still votes.',
  why: 'Patterns in typical runs look like rules. Usually an acceptor promises a ballot before it votes for it, but no rule requires that.',
  hints: [
    'Look at the history that your checker rejected. Can two values be chosen in it? If not, which of your ' +
      'conditions fails, and which rule requires that condition?',
    'A checker may reject only what one of its rules forbids (Paxos Made Simple §2.2). A history may look odd and still be safe: messages repeat, arrive out of order or have no effect.',
    'Report PROMISE-MONO only if the acceptor has earlier promised a higher ballot. An acceptor that has promised nothing, or only lower ballots, may vote.',
  ],
  source: 'Paxos Made Simple §2.2 (P1a, P2c)',
  step: 1,
  affects: ['checkTrace', 'explore'],
};
