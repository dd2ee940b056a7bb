import type { Evidence, Mistake } from '#mistake';

const threeBallotsTest = 'finds what it takes three ballots to break';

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
  title: 'the search stops before the limit of its scope, or goes beyond it',
  symptom:
    'The search calls a broken protocol safe, because the flaw needs a third ballot and none was tried. Or the search never ends, because there is always a higher ballot.',
  why: 'Two ballots are enough to show most flaws, and a small bound (on ballots, events or states) makes the search fast.',
  fix: 'Try all events of ballots 1 to scope.ballots, and no others. Apart from that, stop only when there is nothing new.',
  hints: [
    'A proposer is told of two values, and takes the wrong one. How many ballots must have come before, so that it can be told of two?',
    'P2c speaks of the highest-numbered proposal among several (Paxos Made Simple §2.2). With two ballots, a proposer is never told of more than one. Small scopes find many flaws, but prove nothing beyond themselves.',
    'Skip an event only if its n is above scope.ballots. Stop when the queue is empty. It will be, because states repeat.',
  ],
  source: 'Paxos Made Simple §2.2 (P2c)',
  affects: ['explore'],
  signals: [
    { kind: 'test', weight: 4, says: 'it doesn’t find a flaw that needs a third ballot', seen: stopsBeforeThirdBallot },
    { kind: 'test', weight: 4, says: 'the search goes beyond the ballots that it is given', seen: exceedsScope },
  ],
};
