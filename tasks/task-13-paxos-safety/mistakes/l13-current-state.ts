import type { Evidence, Mistake } from '#mistake';

const secondChoiceTest = 'detects two chosen values, even when votes were overwritten';

/**
 * Whether the learner's checker misses a chosen value with overwritten votes in at least three test cases, and raises
 * no false alarms.
 */
const checkerForgetsVotes = ({ rows }: Evidence): boolean =>
  rows({ test: secondChoiceTest, kind: 'missed-violation' }).length >= 3 &&
  rows({ kind: ['accuses-correct-history', 'accuses-correct-protocol'] }).length === 0;

/**
 * Whether the learner's search reaches chosen values and finds the bug that needs three ballots, but misses a violation
 * that only an overwritten vote reveals.
 */
const searchForgetsVotes = ({ rows }: Evidence): boolean =>
  rows({ tag: 'unreported-vote', kind: 'missed-violation', details: { reachedChoice: true } }).length > 0 &&
  rows({ tag: 'wrong-value-picked', kind: 'missed-violation' }).length === 0 &&
  rows({ kind: 'no-choice-reached' }).length === 0;

/**
 * Whether the search misses no violation, but counts only four of the five states with a chosen value. In the fifth,
 * one of the value's votes has been overwritten.
 */
const countsOnlyCurrentVotes = ({ rows }: Evidence): boolean =>
  rows({ tag: 'vote-overwritten', kind: 'choice-count', details: { actual: 4 } }).length > 0 &&
  rows({ kind: 'missed-violation' }).length === 0;

export const mistake: Mistake = {
  id: 'L13-CURRENT-STATE',
  title: 'the check for chosen values looks only at what the acceptors hold now',
  symptom:
    'A value is chosen. Then one of its voters accepts another value, which is chosen too. No single state ' +
    'shows two majorities, so the checker misses the violation.',
  why: 'An acceptor stores only its last vote, so it seems natural for the checker to do the same.',
  fix: 'Keep every vote, by ballot and acceptor. Once a ballot has a majority, its value stays chosen permanently.',
  hints: [
    'S1 and S2 accept "a" under ballot 1; then S2 and S3 accept "b" under ballot 2. How many values were chosen, and how many of them can you see in the last state?',
    "At most one value may be chosen in the whole history (Paxos Made Simple §2.1, P2). An acceptor's earlier " +
      'vote still counts after it votes again.',
    'Collect the votes for each ballot, and never remove any. When a ballot gets a majority, compare its value ' +
      'with every value chosen earlier.',
  ],
  fixes: {
    checkTrace:
      'Collect the votes for each ballot, and never remove any. When a ballot gets a majority, compare its value with every value chosen earlier.',
    explore:
      "Keep every vote in a visit's history, even after its acceptor votes again. Use that whole history to check the rules and to count statesWithChoice. The model's state omits overwritten votes.",
  },
  source: 'Paxos Made Simple §2.1, §2.2 (P2)',
  step: 2,
  affects: ['explore', 'checkTrace'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'checkTrace misses a chosen value if one of its votes was overwritten',
      seen: checkerForgetsVotes,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'the search misses a chosen value if one of its votes has been overwritten',
      seen: searchForgetsVotes,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'statesWithChoice omits a state in which a vote for the chosen value was overwritten',
      seen: countsOnlyCurrentVotes,
    },
    {
      kind: 'test',
      weight: 0,
      says: 'checkTrace misses a second chosen value',
      seen: ({ rows }) => rows({ test: secondChoiceTest, kind: 'missed-violation' }).length > 0,
    },
  ],
};
