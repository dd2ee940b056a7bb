import type { Evidence, Mistake } from '#mistake';

const detectionTest = 'takes two digests for one place as evidence';
const firstVoteTest = 'keeps the first ballot, whatever comes after it';

/**
 * Whether the code detects two consecutive conflicting votes, but misses them if another message arrives in between.
 */
const forgetsFirstVote = ({ rows }: Evidence): boolean =>
  rows({ test: detectionTest, kind: 'no-evidence' }).length === 0 &&
  rows({ test: firstVoteTest, kind: 'no-evidence' }).length > 0;

/** Whether the code misses conflicting votes in several test cases, even when they are consecutive. */
const missesConsecutiveConflicts = ({ rows }: Evidence): boolean =>
  rows({ test: detectionTest, kind: 'no-evidence' }).length >= 3 &&
  rows({ test: firstVoteTest, kind: 'no-evidence' }).length >= 3;

export const mistake: Mistake = {
  id: 'L18-OVERWRITE',
  title: 'the first half of the evidence is overwritten',
  symptom: 'A replica votes for A, then for B, and nobody accuses it: when B arrives, A is no longer stored.',
  why: 'The code keeps each replica’s last message, as one does with heartbeats. But a liar’s last message is exactly what it wants you to remember.',
  fix: 'Keep the first vote of each signer, kind, view and number for good. Compare later votes with it.',
  hints: [
    'S4 prepares A for number 1, then something for number 2, then B for number 1. Which of its votes do you still have when B arrives?',
    'Evidence consists of two messages, so you must still have the first when the second arrives. PeerReview keeps the whole log of what was received (Haeberlen, Kouznetsov & Druschel 2007).',
    'Store a vote only if nothing is stored yet for its signer, kind, view and number (??=). Otherwise compare, and keep the stored one.',
  ],
  source: 'Haeberlen, Kouznetsov & Druschel 2007',
  affects: ['observe', 'onMessage', 'toEmbed'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'it misses the contradiction when another message comes in between',
      seen: forgetsFirstVote,
    },
    {
      kind: 'test',
      weight: 3,
      says: 'a replica contradicts itself in two messages, and this yields no evidence',
      seen: missesConsecutiveConflicts,
    },
    // A vote stored outside the node's state can already be there when it first arrives, so it looks like a duplicate.
    // That causes the same failures.
    {
      kind: 'rule',
      weight: -4,
      says: 'something is remembered outside the state',
      seen: ({ found }) => found('G-HIDDEN-STATE'),
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'replicas had both halves, but no evidence',
      seen: ({ broke }) => broke('DETECTION'),
    },
  ],
};
