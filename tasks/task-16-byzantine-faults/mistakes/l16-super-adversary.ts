import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-SUPER-ADVERSARY',
  title: 'the attack does more than one Byzantine server is able to do',
  symptom:
    'The attack breaks a rule, but it is outside the fault model. It uses two faulty servers, crashes or impersonates a correct server, or forges a signature.',
  why: 'An attacker that controls every server can easily break any protocol. In this model, the attacker controls only one server and the network.',
  hints: [
    'Go through your attack. Who sends each message, and whose key signs it? How many servers deviate from the protocol?',
    "At most f of the n servers are faulty. A faulty server can send anything, but it can't forge signatures, and a receiver knows who sent each message (Lamport, Shostak & Pease 1982, §3, A2; §4, A4).",
    "Make only one server faulty, and let it act only under its own name. It can't send for another server, or sign with another server's key.",
  ],
  fixes: {
    attack:
      'Put exactly one server into `faulty`, and `inject` only from that server. The script may control the network and the timers, but the other servers must stay correct and running.',
    'byzantine.hears':
      'Return the result of suppliedFaults.hears unchanged. If you build messages yourself, send the results of `view.lies` as they are. They are already signed, so changing the signer or any field invalidates the signature.',
  },
  source: 'Lamport, Shostak & Pease 1982, §3, §4',
  step: 2,
  affects: ['attack', 'byzantine.hears'],
};
