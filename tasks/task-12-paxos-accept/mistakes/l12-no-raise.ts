import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-NO-RAISE',
  title: 'an acceptor accepts a ballot without promising it',
  symptom:
    'An acceptor accepts ballot 2 without having seen its prepare. Then a late accept request for ballot 1 ' +
    'overwrites the value. The acceptor reports the wrong value to the next proposer.',
  why: 'Promises belong to phase 1, and usually the promise is already there when the accept request comes. But this acceptor may have been left out of phase 1.',
  hints: [
    'An acceptor accepts ballot 2 without ever having seen its prepare. Then an accept request for ballot 1 arrives. ' +
      'What does your acceptor do, and what does it report to the next proposer?',
    'An acceptor rejects any ballot below the highest one that it has promised or accepted. So accepting a ballot ' +
      "also counts as promising it (Paxos Made Simple §2.2, P1a; Lamport's TLA+ module Paxos).",
    'In onAccept, set state.promised to n with every vote, even if it is already set, and before you call ctx.persist(). Otherwise a delayed request with a lower ballot could overwrite this vote.',
  ],
  source: 'Paxos Made Simple §2.2 (P1a)',
  step: 3,
  affects: ['onAccept'],
};
