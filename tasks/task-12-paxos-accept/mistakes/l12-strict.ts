import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-STRICT',
  title: 'an acceptor rejects the ballot that it has promised',
  symptom:
    'Acceptors promise a ballot and then reject its accept request. Only acceptors that missed the prepare ' +
    'ever accept anything.',
  why:
    "The code reuses the prepare's check, which requires a ballot above promised. But this ballot's prepare has " +
    'already set promised to the same ballot.',
  hints: [
    'An acceptor promises ballot 4, and the next message is the accept request of ballot 4. What does your comparison with promised say?',
    'An acceptor rejects ballot n only if it has promised a ballot strictly above n (Paxos Made Simple §2.2, ' +
      'P1a, phase 2 (b)).',
    'In onAccept, reject if ctx.compare(n, promised) is below 0. If it is 0 or above, accept.',
  ],
  source: 'Paxos Made Simple §2.2 (P1a, phase 2 (b))',
  step: 3,
  affects: ['onAccept'],
};
