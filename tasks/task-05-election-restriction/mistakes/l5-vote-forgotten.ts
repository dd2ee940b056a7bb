import type { Evidence, Mistake, WrongRow } from '#mistake';

const oneVoteTest = 'gives one vote a term';

const isWronglyGranted = ({ kind, field, value, should }: WrongRow): boolean =>
  kind === 'result' && field === 'voteGranted' && value === true && should === false;
const clearsVote = ({ kind, field, value }: WrongRow): boolean =>
  kind === 'state' && field === 'votedFor' && value === null;

/**
 * Whether the failed test cases show a vote being cleared within its term. Code that never checks votedFor makes a
 * different mistake.
 */
function forgetsVote({ rows }: Evidence): boolean {
  const wrong = rows({ test: oneVoteTest, withoutTag: 'vote-initially-available' });
  const ignoresVotedFor = wrong.some((row) => isWronglyGranted(row) && row.tags.includes('second-candidate'));
  return (
    wrong.some(clearsVote) ||
    (!ignoresVotedFor && wrong.some((row) => isWronglyGranted(row) && !row.tags.includes('old-term-request')))
  );
}

export const mistake: Mistake = {
  id: 'L5-VOTE-FORGOTTEN',
  title: 'a server forgets its vote, or treats it as free, before the term is over',
  symptom:
    'A server votes, perhaps for itself, then wins, loses or is refused, and votes a second time in the same term. That makes two leaders of one term possible.',
  why: 'Stepping down looks like a fresh start, so votedFor is cleared along with the role. Or the check for a later term lets an equal one through.',
  fix: 'Clear votedFor in one place only: where currentTerm rises.',
  hints: [
    'In which cases does your code set votedFor to null, or act as if it were? Is the term always a new one?',
    'Each server votes for at most one candidate in a given term (Raft §5.2): votedFor is the candidate that received the vote in the current term (Fig. 2). It belongs to the term, whatever the server’s role becomes.',
    'Clear votedFor only when currentTerm rises. Leave it unchanged when a candidate loses or wins, when a reply grants no vote, and when a second request of the same term arrives.',
  ],
  source: 'Raft §5.2, Fig. 2 (persistent state, RequestVote RPC)',
  affects: ['onRequestVote', 'onVoteReply', 'startElection'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'a server that has voted is free to vote again, in the same term',
      seen: forgetsVote,
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a server’s vote changed while its term stayed the same',
      seen: ({ votes }) => votes.forgotten.length > 0,
    },
    {
      kind: 'test',
      weight: -3,
      says: 'the vote is not looked at in the first place',
      seen: (evidence) => evidence.failed(oneVoteTest) && !forgetsVote(evidence),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'votes are refused that should be given',
      seen: ({ rows }) =>
        rows().some(
          ({ kind, field, value, should }) =>
            kind === 'result' && field === 'voteGranted' && value === false && should === true,
        ),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'an equal term counts as a later one',
      find: (code) =>
        [
          ...code.in('onRequestVote').compares(['term'], ['currentTerm']),
          ...code.in('onVoteReply').compares(['term'], ['currentTerm']),
        ].find(
          (comparison) =>
            comparison.operator === '>=' &&
            code.writes('votedFor').some(({ guards }) => guards.some(({ line }) => line === comparison.line)),
        ),
      examples: {
        wrong: [
          'export function onRequestVote(s, m, ctx) { if (m.term >= s.currentTerm) { s.currentTerm = m.term; s.votedFor = null; } }',
        ],
        right: [
          'export function onRequestVote(s, m, ctx) { if (m.term > s.currentTerm) { s.currentTerm = m.term; s.votedFor = null; } }',
        ],
      },
    },
  ],
};
