import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-NO-WAIT',
  title: "granting a vote doesn't reset the election timer",
  symptom:
    'A server votes for a candidate, and a moment later starts its own election in a new term. That disrupts a candidate that was about to win.',
  why: 'It is easy to assume that only heartbeats reset the election timer, and other code already handles those.',
  hints: [
    'You vote for a candidate, and your own election timer has 5 ms left. What happens to the election that you have just voted in?',
    "Two events reset a follower's election timer: an AppendEntries from the current leader, and granting a vote (Raft Fig. 2, rules for followers).",
    'In onRequestVote, call resetElectionTimer(ctx) on the path that grants the vote, and only there.',
  ],
  source: 'Raft §5.2, Fig. 2 (rules for followers)',
  step: 6,
  affects: ['onRequestVote'],
};
