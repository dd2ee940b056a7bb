import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-TIMER',
  title: 'rejecting a RequestVote resets the election timer',
  symptom:
    "A server with an outdated log keeps requesting votes. It can't win, but its requests keep resetting the other servers' timers, so they never start an election.",
  why: 'It seems natural to reset the timer on every message, or whenever the server becomes a follower.',
  hints: [
    "A candidate that can't win requests votes every 100 ms. When does any other server start an election?",
    "Only two events reset a follower's election timer: an AppendEntries from the current leader, and granting a vote (Raft Fig. 2, rules for followers). Rejecting a candidate or adopting a higher term does not.",
    'In onRequestVote, call resetElectionTimer only on the path that grants the vote: not before the decision, and not where a higher term is adopted.',
  ],
  source: 'Raft §5.2, Fig. 2 (rules for followers)',
  step: 6,
  affects: ['onRequestVote'],
};
