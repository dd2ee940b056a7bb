import type { Mistake } from '#mistake';

const counting = 'counts servers, not answers';

export const mistake: Mistake = {
  id: 'L5-COUNT-REPLIES',
  title: 'the candidate counts replies, not the servers that voted for it in this term',
  symptom:
    'A candidate becomes leader without a majority: it counts one vote twice, votes from an earlier term, or refusals.',
  why: 'A counter that goes up with each reply is the shortest code, and it works as long as the network neither duplicates nor delays a vote.',
  fix: 'Keep the set of servers that granted you their vote in the current term, start it again with each candidacy, and compare its size with the majority.',
  hints: [
    'The network delivers one vote twice, and another one that you asked for a term ago. How many servers support you now?',
    'A candidate wins if it receives votes from a majority of the servers in the full cluster for the same term (Raft §5.2). A repeated reply doesn’t add a server, and a vote from an earlier term doesn’t count in this one.',
    'In onVoteReply, go on only if voteGranted is true and request.term is currentTerm. Add `from` to the voters unless it is there already, and lead when they are more than half of all servers. In startElection, begin with your own vote alone.',
  ],
  source: 'Raft §5.2',
  affects: ['onVoteReply', 'startElection'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'duplicate votes, late votes or refusals make a leader',
      seen: ({ rows }) => rows({ test: counting, tag: 'five-servers', kind: 'leads-without-majority' }).length > 0,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a server began to lead with the votes of too few servers in that term',
      seen: ({ votes }) =>
        votes.wins.some(
          ({ before, votes: count, answers, servers }) =>
            before.role !== 'leader' && 2 * count < servers && 2 * (answers + 1) > servers,
        ),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'what counts as a majority is wrong already',
      seen: ({ rows }) => rows({ test: counting, tag: 'one-vote-short' }).length > 0,
    },
    {
      kind: 'test',
      weight: -3,
      says: 'those who have a majority don’t win',
      seen: ({ failed }) => failed('elects a leader where all logs are equal'),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'each reply raises a counter',
      find: (code) =>
        code
          .in('onVoteReply')
          .writes('votes', 'votesGranted.length')
          .find(({ operator }) => operator === '++' || operator === '+='),
      examples: {
        wrong: ['export function onVoteReply(s, { reply }, ctx) { if (reply.voteGranted) s.own.votes++; }'],
        right: [
          'export function onVoteReply(s, { from, reply }, ctx) { if (!s.votesGranted.includes(from)) s.votesGranted.push(from); }',
        ],
      },
    },
  ],
};
