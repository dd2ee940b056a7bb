import type { Evidence, Mistake } from '#mistake';

const firstVoteTest = "remembers a replica's first vote when other votes arrive";

/**
 * Whether the code detects two consecutive conflicting votes, but misses them if another message arrives in between.
 */
const forgetsFirstVote = ({ rows }: Evidence): boolean =>
  rows({ tag: 'consecutive', kind: 'no-evidence' }).length === 0 &&
  rows({ test: firstVoteTest, kind: 'no-evidence' }).length > 0;

/** Whether the state held the first of two consecutive conflicting votes, and lost it when the second arrived. */
const replacesFirstVote = ({ rows }: Evidence): boolean =>
  rows({ tag: 'consecutive', kind: 'no-evidence', details: { dropsFirst: true } }).length > 0;

export const mistake: Mistake = {
  id: 'L18-OVERWRITE',
  title: 'a later vote overwrites the stored first vote',
  symptom: 'A replica votes for A and then for B, but is never accused. When B arrives, A is no longer stored.',
  why: "The code keeps only each replica's latest message, as is usual for heartbeats. An equivocator can then erase its first vote by sending another message.",
  fix: 'Keep the first vote for each signer, kind, view and sequence number, and never replace it. Compare later votes with it.',
  hints: [
    'S4 prepares A for number 1, then something for number 2, then B for number 1. Which of its votes do you still have when B arrives?',
    'Evidence consists of two messages, so you must still have the first when the second arrives. PeerReview keeps the whole log of what was received (Haeberlen, Kouznetsov & Druschel 2007).',
    'Store a vote only if nothing is stored yet for its signer, kind, view and number (??=). Otherwise compare, and keep the stored one.',
  ],
  source: 'Haeberlen, Kouznetsov & Druschel 2007',
  step: 1,
  affects: ['observe', 'onMessage', 'toEmbed'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the code misses a conflict when another message arrives between the two votes',
      seen: forgetsFirstVote,
    },
    {
      kind: 'test',
      weight: 3,
      says: 'a conflicting vote replaces the stored one, and produces no evidence',
      seen: replacesFirstVote,
    },
    // A vote stored outside the node's state can already be there when it first arrives, so it looks like a duplicate.
    // That causes the same failures.
    {
      kind: 'rule',
      weight: -4,
      says: 'the code keeps data outside the state object',
      seen: ({ found }) => found('G-HIDDEN-STATE'),
    },
    {
      kind: 'test',
      weight: 0,
      says: 'observe finds no evidence in two conflicting votes',
      seen: ({ rows }) => rows({ kind: 'no-evidence' }).length > 0,
    },
  ],
};
