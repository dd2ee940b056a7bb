import type { Evidence, Mistake } from '#mistake';

const threeBallotsTest = 'finds protocol bugs that need three ballots';

/** Whether the learner's search reaches chosen values, but misses a violation that needs a third ballot. */
const stopsBeforeThirdBallot = ({ rows }: Evidence): boolean =>
  rows({
    test: threeBallotsTest,
    tag: 'wrong-value-picked',
    kind: 'missed-violation',
    details: { reachedChoice: true },
  }).length > 0;

/**
 * Whether the search ignores its ballot limit: it fails to terminate even in the tiny one-ballot test case, or it
 * returns events of higher ballots.
 */
const exceedsScope = ({ rows }: Evidence): boolean =>
  rows({ tag: 'one-ballot', kind: 'error', details: { name: 'SearchError' } }).length > 0 ||
  rows({ details: { leavesScope: true } }).length > 0;

export const mistake: Mistake = {
  id: 'L13-SCOPE',
  title: 'the search stops before scope.ballots, or goes past it',
  symptom:
    'The search reports a broken protocol as safe, because the bug needs a third ballot that it never tried. ' +
    'Or the search never ends, because there is always a higher ballot.',
  why:
    'Two ballots are enough to show most bugs, and a small limit on ballots, events or states makes the search ' +
    'fast.',
  fix:
    'Try all events of ballots 1 to scope.ballots, and no others. Add no other limit: continue while there are ' +
    'unvisited states.',
  hints: [
    'Which events and states does your search skip? Are those exactly the events above scope.ballots and the states that it has visited?',
    'P2c picks the highest of several reported ballots (Paxos Made Simple §2.2). With only two ballots, the ' +
      'promises never report more than one. A small scope finds many bugs, but proves nothing about larger ' +
      'scopes.',
    'Skip an event only if its n is above scope.ballots. Stop when the queue is empty. It will become empty if ' +
      'you skip states that you have already visited.',
  ],
  source: 'Paxos Made Simple §2.2 (P2c)',
  step: 5,
  affects: ['explore'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the search misses a bug that needs a third ballot',
      seen: stopsBeforeThirdBallot,
    },
    { kind: 'test', weight: 4, says: 'the search tries ballots above scope.ballots', seen: exceedsScope },
    {
      kind: 'test',
      weight: 0,
      says: 'the search does not end',
      seen: ({ rows }) => rows({ kind: 'error', details: { name: 'SearchError' } }).length > 0,
    },
    {
      kind: 'test',
      weight: 0,
      says: 'the search misses a violation',
      seen: ({ rows }) => rows({ kind: 'missed-violation' }).length > 0,
    },
  ],
};
