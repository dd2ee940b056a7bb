import type { Evidence, Mistake } from '#mistake';

/** Whether the test cases show an acceptor that accepts a higher ballot without raising `promised`. */
const keepsOldPromise = ({ rows }: Evidence): boolean =>
  rows({ test: 'promises what it accepts', tag: 'accept-raises-promise', kind: 'state', field: 'promised' }).length >
    0 && rows({ test: 'accepts unless a higher ballot was promised', tag: 'lower-promise' }).length === 0;

export const mistake: Mistake = {
  id: 'L12-NO-RAISE',
  title: 'an acceptor accepts a ballot without promising it',
  symptom:
    'An acceptor that never saw the prepare of ballot 2 accepts ballot 2. Then an old accept request of ballot 1 comes late and replaces it. The next proposer is told of the wrong value.',
  why: 'Promises belong to phase 1, and usually the promise is already there when the accept request comes. But this acceptor may have been left out of phase 1.',
  fix: 'When an acceptor accepts a ballot, set promised to that ballot too, and write both.',
  hints: [
    'An acceptor has promised nothing, accepts ballot 2, and then the accept request of ballot 1 arrives. What does it do, and what does it tell the next proposer?',
    'An acceptor ignores everything below the highest ballot that it has acted on. In Lamport’s TLA+ module Paxos, Phase2b sets maxBal to the accepted ballot, as Phase1b does (Paxos Made Simple §2.2, P1a).',
    'In onAccept, set state.promised to n, together with acceptedN and acceptedV, before the persist.',
  ],
  source: 'Paxos Made Simple §2.2 (P1a)',
  affects: ['onAccept'],
  signals: [
    { kind: 'test', weight: 4, says: 'a ballot is accepted, and promised stays below it', seen: keepsOldPromise },
    {
      kind: 'trace',
      weight: 3,
      says: 'an acceptor accepted a ballot, and what it had promised stayed below it',
      seen: ({ paxos }) => paxos.accepts.some(({ leftPromise }) => leftPromise),
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a lower ballot replaced what was accepted, and no promise prevented it',
      seen: ({ paxos }) => paxos.accepts.some(({ overwrites, order }) => overwrites && order !== 'below'),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'the code accepts a ballot and doesn’t set promised',
      find: (code) => {
        const handler = code.in('onAccept');
        return handler.writes('promised').length === 0 &&
          handler.fields('promised').length < 2 &&
          handler.writes('acceptedN').length > 0
          ? handler
          : undefined;
      },
      examples: {
        wrong: [
          "export function onAccept(s, { n, v }, ctx) { if (s.promised !== null && ctx.compare(n, s.promised) < 0) return { type: 'nack', n, promised: s.promised }; s.acceptedN = n; s.acceptedV = v; }",
        ],
        right: [
          'export function onAccept(s, { n, v }, ctx) { if (s.promised !== null && ctx.compare(n, s.promised) < 0) return; s.promised = n; s.acceptedN = n; s.acceptedV = v; }',
        ],
      },
    },
  ],
};
