import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-OMIT-ACCEPTED',
  title: 'a promise loses the accepted value, or its ballot, on the way to phase 2',
  symptom:
    'A value is chosen. A later proposer asks the acceptors that hold it, doesn’t hear of it, and gets another value chosen.',
  why: 'A promise looks like a yes or no, and the value like a matter for task 12. Or the value comes without its ballot, or with the ballot of the prepare. Then nobody can tell which of two values has the higher ballot.',
  fix: 'Send acceptedN and acceptedV with every promise, unchanged. The proposer keeps both for each promise.',
  hints: [
    'Every acceptor of a majority has accepted "a", and a new proposer asks. What in the promises tells it that it must not propose "b"?',
    'A promise carries the highest-numbered proposal that the acceptor has accepted, if any (Paxos Made Simple §2.2, phase 1 (b)): number and value.',
    'Answer with state.acceptedN and state.acceptedV; both are null if nothing was accepted. In onPromise, keep both fields under the acceptor’s name, and return them.',
  ],
  source: 'Paxos Made Simple §2.2 (phase 1 (b))',
  affects: ['onPrepare', 'onPromise'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a promise doesn’t tell what its acceptor has accepted',
      seen: ({ rows }) =>
        rows({ test: 'tells with its promise what it has accepted', kind: 'result' }).some(
          ({ field }) => field === 'acceptedN' || field === 'acceptedV',
        ),
    },
    {
      kind: 'test',
      weight: 4,
      says: 'what a promise tells is not handed on to phase 2',
      seen: ({ rows }) =>
        rows({
          test: 'counts acceptors, and for one ballot',
          kind: 'wrong-promise-passed-on',
          details: { isMissing: false },
        }).length > 0,
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a promise did not say what its acceptor had accepted',
      seen: ({ paxos }) => paxos.promises.some(({ hides }) => hides),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'the promise lacks acceptedN or acceptedV',
      find: (code) => {
        const handler = code.in('onPrepare');
        return handler.reads('acceptedN') && handler.reads('acceptedV') ? undefined : handler;
      },
      examples: {
        wrong: [
          'export function onPrepare(s, { n }) { s.promised = n; return { type: "promise", n, acceptedV: s.acceptedV }; }',
        ],
        right: [
          'export function onPrepare(s, { n }) { return { type: "promise", n, acceptedN: s.acceptedN, acceptedV: s.acceptedV }; }',
          'export function onPrepare(s, { n }) { const { acceptedN, acceptedV } = s; return { type: "promise", n, acceptedN, acceptedV }; }',
        ],
      },
    },
  ],
};
