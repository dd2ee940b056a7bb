import type { Evidence, Mistake } from '#mistake';

const persistenceTest = 'writes its vote to disk before it answers';

/** Whether a test case failed because a vote, and not just a new term, was not on disk before the reply. */
const repliesBeforePersistingVote = ({ rows }: Evidence): boolean =>
  rows({ kind: 'reply-before-write', withoutTag: 'refusal-in-later-term' }).length > 0;

/** Whether all unit test cases pass, apart from those about persistence. */
const votesCorrectly = ({ rows }: Evidence): boolean => rows().every(({ test }) => test === persistenceTest);

export const mistake: Mistake = {
  id: 'L5-VOTE-VOLATILE',
  title: 'a vote counts before it is on disk',
  symptom:
    'A server votes, crashes, comes back, and votes again in the same term, for another candidate. That makes two leaders of one term possible.',
  why: 'The code persists before it sets votedFor, or after it replies. Or it writes the new term but not the vote, or forgets that a candidate’s vote for itself is a vote too.',
  fix: 'Record the vote, persist it, and only then send what relies on it: the voter’s reply, the candidate’s requests.',
  hints: [
    'The server crashes right after it has sent its reply. Then another candidate asks it in the same term. Whom does it vote for?',
    'currentTerm and votedFor are persistent state, updated on stable storage before responding to RPCs (Raft Fig. 2). A candidate’s vote for itself is a vote, too (§5.2).',
    'On each path that sets votedFor, keep this order: first the check and the assignment, with no await between them; then ctx.persist(); then the reply, or the requests for votes.',
  ],
  source: 'Raft §5.2, Fig. 2 (persistent state)',
  affects: ['onRequestVote', 'startElection'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'it replies before it has written, or never writes',
      seen: (evidence) => votesCorrectly(evidence) && repliesBeforePersistingVote(evidence),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'votes are written, and only a later term isn’t',
      seen: (evidence) =>
        evidence.rows({ kind: 'reply-before-write' }).length > 0 && !repliesBeforePersistingVote(evidence),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'single calls decide wrongly already',
      seen: (evidence) => !votesCorrectly(evidence),
    },
    {
      kind: 'trace',
      weight: 4,
      says: 'a server sent its vote before it was on disk',
      seen: (evidence) =>
        votesCorrectly(evidence) &&
        evidence.broke('DUR') &&
        evidence.votes.granted.some(({ wasUnwritten }) => wasUnwritten),
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a server won with its own vote in memory only, and voted for another after a crash',
      seen: (evidence) =>
        votesCorrectly(evidence) &&
        (evidence.broke('ES') || evidence.broke('ONE-VOTE')) &&
        evidence.votes.wins.some(({ wasUnwritten, votes, servers }) => wasUnwritten && 2 * votes > servers),
    },
    {
      kind: 'rule',
      weight: 2,
      says: 'a server sent a promise before it was on its disk',
      seen: ({ broke }) => broke('DUR'),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'the answer is made before the write, or nothing is written at all',
      find: (code) => {
        const handler = code.in('onRequestVote');
        const earlyReply = handler.calls('reply').find(({ after }) => after.calls('persist').length > 0);
        const withoutPersist = [handler, code.in('startElection')].find(
          (one) => one.calls('persist').length === 0 && one.writes('votedFor').length > 0,
        );
        return earlyReply ?? withoutPersist;
      },
      examples: {
        wrong: [
          'export function onRequestVote(s, m, ctx) { s.votedFor = m.candidateId; return { voteGranted: true }; }',
          'export function onRequestVote(s, m, ctx) { s.votedFor = m.candidateId; ctx.reply({ voteGranted: true }); void ctx.persist(); }',
        ],
        right: [
          'export function onRequestVote(s, m, ctx) { s.votedFor = m.candidateId; void ctx.persist(); ctx.reply({ voteGranted: true }); }',
        ],
      },
    },
  ],
};
