import type { Expression, Mistake } from '#mistake';

const voteCountTest = 'counts servers, not answers';

const isPeerCount = (expression: Expression): boolean => expression.means('peers.length');

/**
 * Matches `peers.length / 2`. The peers exclude this server, so the threshold is one vote too low in an even-sized
 * cluster.
 */
const isHalfOfPeers = ({ operation }: Expression): boolean =>
  operation?.operator === '/' && isPeerCount(operation.left) && operation.right.is(2);

export const mistake: Mistake = {
  id: 'L5-HALF',
  title: 'half of an even cluster counts as a majority',
  symptom: 'The network splits four servers into two halves, and each half elects a leader of the same term.',
  why: 'With three or five servers "half" and "more than half" are the same after rounding. And ctx.peers doesn’t include this server, so its length is one too low.',
  fix: 'Count all servers, this one included, and ask for more than half of them.',
  hints: [
    'The network splits four servers into two halves. How many votes can a candidate get in each half, its own included?',
    'A candidate wins with the votes of a majority of the servers in the full cluster (Raft §5.2). Any two majorities share a server, and it votes only once a term. Two halves share none.',
    'The cluster has ctx.peers.length + 1 servers. The votes, your own among them, must be more than half of that, not equal to it: three of four, four of six.',
  ],
  source: 'Raft §5.2',
  affects: ['startElection', 'onVoteReply'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'half of four or six servers make a leader; of five, only a majority does',
      seen: ({ rows }) =>
        rows({ test: voteCountTest, tag: 'even-cluster', kind: 'leads-without-majority' }).length > 0 &&
        rows({ test: voteCountTest, tag: 'five-servers' }).length === 0,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a server began to lead with the votes of just half of the servers',
      seen: ({ votes }) =>
        votes.wins.some(({ votes: count, answers, servers }) => 2 * count === servers && answers < count),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'the votes are compared with half of the peers, which don’t include this server',
      find: (code) => code.comparisons.find(({ left, right }) => isHalfOfPeers(left) || isHalfOfPeers(right)),
      examples: {
        wrong: [
          "export function onVoteReply(s, { from }, ctx) { if (s.votesGranted.length > ctx.peers.length / 2) s.role = 'leader'; }",
          "export function onVoteReply(s, { from }, { peers }) { if (peers.length / 2 < s.votesGranted.length) s.role = 'leader'; }",
        ],
        right: [
          "export function onVoteReply(s, { from }, ctx) { if (s.votesGranted.length > (ctx.peers.length + 1) / 2) s.role = 'leader'; }",
        ],
      },
    },
  ],
};
