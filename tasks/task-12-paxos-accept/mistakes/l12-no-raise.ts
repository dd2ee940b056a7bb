import type { Evidence, Mistake } from '#mistake';

/** Whether the test cases show an acceptor that accepts a higher ballot without raising `promised`. */
const keepsOldPromise = ({ rows }: Evidence): boolean =>
  rows({
    test: 'updates its promised ballot when it accepts a higher ballot',
    tag: 'accept-raises-promise',
    kind: 'state',
    field: 'promised',
  }).length > 0 &&
  rows({ test: 'accepts a ballot unless it has promised a higher one', tag: 'lower-promise' }).length === 0;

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
    'In onAccept, set state.promised to n, together with acceptedN and acceptedV, before the persist.',
  ],
  source: 'Paxos Made Simple §2.2 (P1a)',
  step: 3,
  affects: ['onAccept'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'onAccept accepts a higher ballot but does not raise state.promised',
      seen: keepsOldPromise,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'an acceptor accepted a ballot but kept a lower promised ballot',
      seen: ({ paxos }) => paxos.accepts.some(({ leftPromise }) => leftPromise),
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'an acceptor overwrote its accepted ballot with a lower one, which its promise did not forbid',
      seen: ({ paxos }) => paxos.accepts.some(({ overwrites, order }) => overwrites && order !== 'below'),
    },
  ],
};
