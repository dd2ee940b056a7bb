import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-COUNT',
  title: 'a promise counts although it is not for the current ballot',
  symptom:
    'The proposer counts a late promise for an earlier ballot. It misses a value that was chosen since, and proposes its own.',
  why: 'A promise seems to answer the latest prepare. But the network delivers late replies for earlier ballots.',
  hints: [
    'Which ballot is each of the promises for that your code has counted when phase 2 starts?',
    'Phase 2 starts when a majority of the acceptors has promised exactly this ballot (Paxos Made Simple §2.2, ' +
      'phase 2 (a)).',
    "Ignore a promise unless state.ballot is set, and compareBallots says that it equals the reply's n. An acceptor may have voted since it promised an earlier ballot.",
  ],
  source: 'Paxos Made Simple §2.2 (phase 2 (a))',
  step: 4,
  affects: ['startPrepare', 'onPromise'],
};
