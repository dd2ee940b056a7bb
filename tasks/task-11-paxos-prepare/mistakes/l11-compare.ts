import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-COMPARE',
  title: 'ballots are not compared by round first and then by name',
  symptom:
    'Round 10 loses against round 9, or two different ballots count as equal. Then nobody gets above such a ballot any more, or an acceptor keeps its promise to the wrong one.',
  why: 'JavaScript compares anything. It turns arrays and objects into text, and in text "10" comes before "9". As long as rounds have one digit and the names differ, it looks right.',
  fix: 'Compare the rounds as numbers. Only if they are equal, compare the names.',
  hints: [
    'What does compareBallots say about rounds 9 and 10? And about the same round of two proposers?',
    'Proposal numbers are totally ordered: of two different ones, one is higher (Paxos Made Simple §2.2).',
    'Return the difference of the rounds if there is one. Otherwise return -1, 0 or 1 by the names. Don’t compare whole ballots with < or >, unless they are whole numbers.',
  ],
  source: 'Paxos Made Simple §2.2',
  affects: ['compareBallots'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'of two different ballots, it calls the wrong one higher, or neither',
      seen: ({ rows }) =>
        rows({ test: 'can tell which of two ballots is higher', kind: 'wrong-order', details: { areEqual: false } })
          .length > 0,
    },
    {
      kind: 'code',
      weight: 1,
      says: 'this compares whole ballots, or text',
      find: (code) =>
        code
          .in('compareBallots')
          .comparisons.find(
            ({ operator, left, right }) => /^[<>]/.test(operator) && left.means('$0') && right.means('$1'),
          ),
      examples: {
        wrong: ['export function compareBallots(a, b) { return a > b ? 1 : a < b ? -1 : 0; }'],
        right: [
          'export function compareBallots(a, b) { return a.round - b.round || (a.id < b.id ? -1 : a.id > b.id ? 1 : 0); }',
          'export const compareBallots = (a, b) => a - b;',
        ],
      },
    },
  ],
};
