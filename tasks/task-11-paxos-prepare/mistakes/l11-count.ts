import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-COUNT',
  title: 'phase 2 begins before a majority has promised the current ballot',
  symptom:
    'The proposer counts a duplicate promise, a stale promise or a nack, or it treats half of the acceptors as ' +
    'a majority. It misses the chosen value and proposes its own.',
  why:
    'The code increments a counter for each reply. But the network duplicates replies, and delivers late replies ' +
    'for earlier ballots.',
  hints: [
    'Which promises has your code counted when phase 2 starts? Are they all for the current ballot, and from more than half of the acceptors?',
    'Phase 2 starts when a majority of the acceptors has promised exactly this ballot (Paxos Made Simple §2.2, ' +
      'phase 2 (a)).',
    'Clear the promises when a ballot starts. When a promise arrives, ignore it unless its n is the current ' +
      "ballot. Otherwise store it under the acceptor's name. Then count the names: you need more than half of " +
      'ctx.peers.',
  ],
  fixes: {
    startPrepare:
      'Each ballot starts a new count. In startPrepare, empty state.promises, and reset any other record of promises that you keep.',
    onPromise:
      "Ignore a promise unless its n is the current ballot. Otherwise store it under the acceptor's name, so that a duplicate counts once. Then count the names: you need more than half of ctx.peers.",
  },
  source: 'Paxos Made Simple §2.2 (phase 2 (a))',
  step: 4,
  affects: ['startPrepare', 'onPromise'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'phase 2 starts before a majority has promised',
      seen: ({ rows }) =>
        rows({
          test: 'starts phase 2 exactly once, after a majority promises the ballot',
          kind: 'unexpected-phase-2',
          withoutTag: 'in-phase-2',
        }).length > 0,
    },
    {
      kind: 'trace',
      weight: 4,
      says: 'a proposer sent an accept request before a majority had promised its ballot',
      seen: ({ broke, paxos }) =>
        broke('P2C') && paxos.proposals.some(({ promises, servers }) => 2 * promises <= servers),
    },
  ],
};
