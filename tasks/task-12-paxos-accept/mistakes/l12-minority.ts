import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-MINORITY',
  title: 'a value counts as chosen before a majority of the acceptors has accepted it',
  symptom: 'A proposer announces a value, and a rival that asks the other acceptors gets another one chosen.',
  why: 'The proposer counts itself, counts a duplicated reply twice, or takes exactly half for a majority.',
  hints: [
    'Which acceptors have accepted the value when your code announces it? Could a majority exist that includes none of them?',
    'A value is chosen when a majority of the acceptors has accepted it (Paxos Made Simple §2.2). The proposer is not an acceptor, and a repeated reply adds no vote.',
    "Store each vote under its acceptor's name, and add nothing for the proposer. ctx.peers lists all acceptors, and the count must be strictly more than half of them.",
  ],
  source: 'Paxos Made Simple §2.2',
  step: 4,
  affects: ['onAccepted'],
};
