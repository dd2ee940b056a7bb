import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-TWICE',
  title: 'a repeated vote from one acceptor is counted twice',
  symptom:
    'S1 accepts "a" under ballot 1, and accepts it again when a duplicate request arrives. The checker counts ' +
    'a majority, although only one of three acceptors has voted.',
  why: 'Each vote is an event, so counting events seems enough. Usually each acceptor votes only once per ballot.',
  hints: [
    'S1 accepts (1, "a"), and then accepts (1, "a") again. How many of the three acceptors have accepted it?',
    'A value is chosen when a majority of the *acceptors* has accepted it (Paxos Made Simple §2.1, §2.2). A request may arrive twice, and be accepted twice.',
    "Pass each ballot's votes to isFromMajority, which counts each `from` once. Do this wherever you check whether something is chosen.",
  ],
  source: 'Paxos Made Simple §2.1, §2.2',
  step: 2,
  affects: ['explore', 'checkTrace'],
};
