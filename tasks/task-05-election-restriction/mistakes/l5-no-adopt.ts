import type { Evidence, Mistake, WrongRow } from '#mistake';

const laterTermTest = 'adopts a later term, whatever becomes of the vote';

/** Whether a failed test case left currentTerm (`value`) lower than expected (`should`). */
const hasStaleTerm = ({ kind, field, value, should }: WrongRow): boolean =>
  kind === 'state' && field === 'currentTerm' && Number(value) < Number(should);

const staleTermFailures = ({ rows }: Evidence): readonly WrongRow[] =>
  rows({ test: laterTermTest }).filter(hasStaleTerm);

export const mistake: Mistake = {
  id: 'L5-NO-ADOPT',
  title: 'a later term is not adopted when the vote is refused',
  symptom:
    'Servers stay in old terms. The server with the better log refuses, stays in its old term, and is then refused itself by those that know the later one. Elections drag on.',
  why: 'Refusing sounds like doing nothing: the function checks the log first, and returns. Or a reply without a vote is ignored, and the term in it too.',
  fix: 'Adopt a later term first, on every request and every reply. Check the log and the vote after that.',
  hints: [
    'A candidate of term 9 asks for your vote, but its log is too short. Which term is it now, and in which term will your own next election be?',
    'If an RPC request or response contains a term T > currentTerm: set currentTerm = T, convert to follower (Raft Fig. 2, rules for all servers; §5.1). That holds for refused requests too.',
    'Compare the terms before anything else, in onRequestVote and in onVoteReply. A later term clears votedFor, ends a candidacy, and goes into your reply.',
  ],
  source: 'Raft §5.1, Fig. 2 (rules for all servers)',
  affects: ['onRequestVote', 'onVoteReply'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'a server that refuses, or is refused, stays in its earlier term',
      seen: (evidence) => staleTermFailures(evidence).length > 0,
    },
    {
      kind: 'code',
      weight: 1,
      says: 'the reply’s term is not compared with currentTerm',
      find: (code) => {
        const handler = code.in('onVoteReply');
        // If `onVoteReply` never changes the role, it is unused: the solution awaits the replies with `ctx.rpc`
        // instead.
        if (handler.writes('role').length === 0) return undefined;
        return handler.reads('reply.term') || handler.writes('currentTerm').length > 0 ? undefined : handler;
      },
      examples: {
        wrong: [
          "export function onVoteReply(s, { from, request, reply }, ctx) { if (request.term !== s.currentTerm || !reply.voteGranted) return; s.role = 'leader'; }",
        ],
        right: [
          'export function onVoteReply(s, { reply }, ctx) { if (reply.term > s.currentTerm) { s.currentTerm = reply.term; } }',
        ],
      },
    },
  ],
};
