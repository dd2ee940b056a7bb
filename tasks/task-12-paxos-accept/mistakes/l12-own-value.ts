import type { Evidence, Mistake } from '#mistake';

const valueChoiceTest = 'proposes the value of the highest ballot it is told of';

/** Whether the proposer picks its own value ('own' in the test cases) although an acceptor has reported another. */
const proposesOwnValue = ({ rows }: Evidence): boolean =>
  rows({ test: valueChoiceTest, tag: 'one-accepted-value' }).some(({ value }) => value === 'own') ||
  rows({
    test: 'asks for one value under its ballot',
    tag: 'one-accepted-value',
    kind: 'wrong-proposal',
    details: { value: 'own' },
  }).length > 0;

export const mistake: Mistake = {
  id: 'L12-OWN-VALUE',
  title: 'a proposer proposes its own value, whatever the promises say',
  symptom:
    'A value is chosen, and then the next proposer gets its own value chosen as well. The two proposers have learned two values.',
  why: 'That is what the proposer was asked to do: get its value chosen. But if it meets another value that may be chosen already, it has to propose that one.',
  fix: 'Propose state.proposal.v only if no promise tells of an accepted value.',
  hints: [
    'One of the promises says: I have accepted "a". Could "a" be chosen already? And what happens to it if you propose "b"?',
    'A proposal has the value of the highest-numbered proposal that the acceptors of its majority have accepted. Only if they have accepted none is the proposer free to choose (Paxos Made Simple §2.2, P2c, phase 2 (a)).',
    'Go through the promises before you decide. If one has an acceptedN, take the value from the promises. And in startAccept, propose what chooseValue returns.',
  ],
  source: 'Paxos Made Simple §2.2 (P2c)',
  affects: ['chooseValue', 'startAccept'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'its own value is proposed, though a promise tells of another',
      seen: proposesOwnValue,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'it does propose values that it is told of',
      seen: (evidence) => !proposesOwnValue(evidence),
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a proposer had heard of an accepted value, and proposed its own',
      seen: ({ broke, paxos }) =>
        (broke('P2C') || broke('AGREE')) &&
        paxos.proposals.some(({ isOwn, wasTold, wasToldThis }) => isOwn && wasTold && !wasToldThis),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'the code ignores the values in the promises',
      find: (code) => {
        const chooseValue = code.in('chooseValue');
        return chooseValue.reads('acceptedV') ? undefined : chooseValue;
      },
      examples: {
        wrong: ['export function chooseValue(s, promises) { return s.proposal.v; }'],
        right: [
          'export function chooseValue(s, promises) { for (const { acceptedN, acceptedV } of promises) if (acceptedN !== null) return acceptedV; return s.proposal.v; }',
        ],
      },
    },
  ],
};
