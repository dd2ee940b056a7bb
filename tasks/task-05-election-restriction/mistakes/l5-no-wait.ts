import type { Mistake } from '#mistake';

const waiting = 'puts its own election off when it has given its vote';

export const mistake: Mistake = {
  id: 'L5-NO-WAIT',
  title: 'granting a vote doesn’t reset the election timer',
  symptom:
    'A server votes for a candidate, and a moment later starts its own election in a new term. Elections that were nearly won are lost.',
  why: 'The election timer seems to belong to heartbeats alone, and those reset it elsewhere.',
  fix: 'Reset the election timer when you grant a vote.',
  hints: [
    'You vote for a candidate, and your own election timer has 5 ms left. What happens to the election that you have just voted in?',
    'A follower begins an election when the timeout elapses without receiving AppendEntries from the current leader or granting a vote to a candidate (Raft Fig. 2, rules for followers). So a vote that you grant counts as much as a heartbeat.',
    'In onRequestVote, call resetElectionTimer(ctx) on the path that grants the vote, and only there.',
  ],
  source: 'Raft §5.2, Fig. 2 (rules for followers)',
  affects: ['onRequestVote'],
  signals: [
    {
      kind: 'rule',
      weight: 3,
      says: 'a server stood for election right after it had voted for another',
      seen: ({ broke, failed }) => broke('TIMER') && failed(waiting),
    },
    { kind: 'test', weight: -4, says: 'single votes go wrong already', seen: ({ rows }) => rows().length > 0 },
  ],
};
