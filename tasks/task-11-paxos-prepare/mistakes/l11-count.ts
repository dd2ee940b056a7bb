import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-COUNT',
  title: 'phase 2 begins before a majority has promised the current ballot',
  symptom:
    'A proposer counts one acceptor twice, or a promise for an earlier ballot, or a refusal, or it is content with half of the acceptors. It proposes its own value, and has never heard of the one that is chosen.',
  why: 'The code adds one to a number with each answer. But the network duplicates answers, and delivers answers to the last ballot late.',
  fix: 'Keep promises by acceptor, and only those for the current ballot. Begin phase 2 when more than half of all acceptors have promised.',
  hints: [
    'S1’s promise arrives twice, and S2’s is for the ballot that you gave up. How many acceptors have promised your current ballot?',
    'Phase 2 begins when a majority of acceptors has answered the prepare request with this very number (Paxos Made Simple §2.2, phase 2 (a)).',
    'When a ballot begins, empty the promises. When a promise comes, compare its n with the current ballot, and drop it if they differ. Otherwise store it under its acceptor’s name. Then count the names: you need more than half of ctx.peers.',
  ],
  source: 'Paxos Made Simple §2.2 (phase 2 (a))',
  affects: ['startPrepare', 'onPromise'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'phase 2 begins after too few acceptors have promised',
      seen: ({ rows }) =>
        rows({ test: 'counts acceptors, and for one ballot', kind: 'unexpected-phase-2', withoutTag: 'in-phase-2' })
          .length > 0,
    },
    {
      kind: 'trace',
      weight: 4,
      says: 'a proposer sent a proposal after too few acceptors had promised its ballot',
      seen: ({ broke, paxos }) =>
        broke('P2C') && paxos.proposals.some(({ promises, servers }) => 2 * promises <= servers),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'it can’t tell one ballot from another',
      seen: ({ rows }) => rows({ test: 'can tell which of two ballots is higher' }).length > 0,
    },
    {
      kind: 'code',
      weight: 1,
      says: 'answers are counted here, not acceptors',
      find: (code) =>
        code
          .in('onPromise')
          .writes('promises', 'votes', 'own.promises', 'own.count', 'own.votes')
          .find(({ operator }) => operator === '++' || operator === '+='),
      examples: {
        wrong: [
          'export function onPromise(s, { from }, ctx) { s.own.count++; return s.own.count > ctx.peers.length / 2 ? [] : undefined; }',
        ],
        right: [
          'export function onPromise(s, { from, reply }, ctx) { s.promises[from] = { from, ...reply }; return Object.keys(s.promises).length > ctx.peers.length / 2 ? Object.values(s.promises) : undefined; }',
        ],
      },
    },
  ],
};
