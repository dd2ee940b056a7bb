import type { Evidence, Mistake } from '#mistake';

const acceptTest = 'accepts unless a higher ballot was promised';

/** Whether the test cases show an acceptor that rejects the ballot it has promised, but accepts higher ones. */
const rejectsPromisedBallot = ({ rows }: Evidence): boolean =>
  rows({ test: acceptTest, tag: 'equal-promise' }).length > 0 &&
  rows({ test: acceptTest, tag: 'lower-promise' }).length === 0;

export const mistake: Mistake = {
  id: 'L12-STRICT',
  title: 'an acceptor refuses the very ballot that it has promised',
  symptom:
    'Acceptors promise a ballot, and then refuse its accept request. Nothing is ever accepted, except by acceptors that had not promised.',
  why: 'A prepare has to be above promised, so the code compares the accept request in the same way. But the prepare of this ballot came first, and has set promised to just this ballot.',
  fix: 'Refuse only ballots below promised. Accept an equal one.',
  hints: [
    'An acceptor promises ballot 4, and the next message is the accept request of ballot 4. What does your comparison with promised say?',
    'An acceptor accepts a proposal numbered n unless it has responded to a prepare request with a number greater than n (Paxos Made Simple §2.2, P1a, phase 2 (b)). Equal is not greater.',
    'In onAccept, refuse if ctx.compare(n, promised) is below 0. If it is 0 or above, accept.',
  ],
  source: 'Paxos Made Simple §2.2 (P1a, phase 2 (b))',
  affects: ['onAccept'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'it refuses the ballot that it has promised, but not a higher one',
      seen: rejectsPromisedBallot,
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'an acceptor was asked to accept the very ballot that it had promised, and did not',
      seen: ({ paxos }) => paxos.accepts.some(({ order, isAccepted }) => order === 'equal' && !isAccepted),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'equal ballots are refused here',
      find: (code) =>
        code
          .in('onAccept')
          .comparisons.find(
            ({ operator, left, right }) =>
              operator === '<=' &&
              right.is(0) &&
              left.calls('compare').some(({ args }) => args[0]?.means('$1.n') && args[1]?.reads('promised')),
          ),
      examples: {
        wrong: [
          'export function onAccept(s, { n, v }, ctx) { if (s.promised !== null && ctx.compare(n, s.promised) <= 0) return; s.acceptedN = n; }',
        ],
        right: [
          'export function onAccept(s, { n, v }, ctx) { if (s.promised !== null && ctx.compare(n, s.promised) < 0) return; s.acceptedN = n; }',
        ],
      },
    },
  ],
};
