import type { Mistake } from '#mistake';

const beforeAnswer = 'writes its vote to disk before it answers';

export const mistake: Mistake = {
  id: 'L5-NEW-TERM-ONLY',
  title: 'a server votes only if the request brings a term that is new to it',
  symptom:
    'A server that already knows a term refuses every candidate in it, though it has not voted yet. So one candidate that can’t win spoils the term for all others, and elections take longer.',
  why: 'A request usually brings the new term along, so "later term" and "vote still free" look like one condition.',
  fix: 'Refuse for the term only if it is earlier than yours. In the current term, votedFor tells whether the vote is still free.',
  hints: [
    'S2 has heard of term 5 from a candidate that it refused. Now S4 asks in term 5. Has S2 voted in term 5 yet?',
    'Reply false if term < currentTerm; if votedFor is null or candidateId, and the log is good enough, grant the vote (Raft Fig. 2, RequestVote RPC, receiver 1 and 2).',
    'Where you refuse because of the term, compare with < and not with <=, and adopt the term only if it is later. After that, let votedFor and the logs decide.',
  ],
  source: 'Raft §5.2, Fig. 2 (RequestVote RPC, receiver 1 and 2)',
  affects: ['onRequestVote'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a vote that was free in the current term was refused, and one in a later term was given',
      seen: ({ rows }) =>
        rows({ test: beforeAnswer, tag: 'vote-in-current-term', field: 'voteGranted' }).some(
          ({ value }) => value === false,
        ) && rows({ test: beforeAnswer, tag: 'vote-in-later-term' }).length === 0,
    },
  ],
};
