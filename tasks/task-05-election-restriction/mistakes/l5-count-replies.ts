import type { Mistake } from '#mistake';

const voteCountTest = "counts each server's vote once per term, and adopts a reply's higher term";

export const mistake: Mistake = {
  id: 'L5-COUNT-REPLIES',
  title: 'the candidate counts votes from an earlier election, duplicate votes or rejections',
  symptom:
    'A candidate becomes leader without a majority: it counts one vote twice, votes from an earlier term, or rejections.',
  why: 'A counter that goes up with each reply is the shortest code, and it works as long as the network neither duplicates nor delays a vote.',
  hints: [
    'Which votes are in your count when the candidate wins? Was each one granted in this term, and by a different server?',
    "A candidate needs votes from a majority of all servers, all in the same term (Raft §5.2). A duplicate reply adds no voter, and a vote from an earlier term doesn't count.",
    'In onVoteReply, count a vote only if voteGranted is true and request.term equals currentTerm. Add `from` to the voters unless it is already there. Become leader when the voters are more than half of all servers. In startElection, reset the voters to just yourself.',
  ],
  fixes: {
    startElection: 'Each election starts a new count. In startElection, reset the voters to just yourself.',
    onVoteReply:
      'Count a vote only if voteGranted is true and request.term equals currentTerm. Add `from` to the voters unless it is already there. Become leader when the voters are more than half of all servers.',
  },
  source: 'Raft §5.2',
  step: 4,
  affects: ['onVoteReply', 'startElection'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a candidate without any replies wins its second election, but not its first',
      seen: ({ rows }) =>
        rows({ tag: 'second-election', field: 'role' }).some(({ value }) => value === 'leader') &&
        rows({ tag: 'first-election', field: 'role' }).length === 0,
    },
    {
      kind: 'test',
      weight: 3,
      says: 'a candidate becomes leader by counting duplicate votes, stale votes or rejections',
      seen: ({ rows }) => rows({ test: voteCountTest, tag: 'five-servers', kind: 'leads-without-majority' }).length > 0,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a server became leader with votes from too few servers in that term',
      seen: ({ votes }) =>
        votes.wins.some(
          ({ before, votes: count, answers, servers }) =>
            before.role !== 'leader' && 2 * count < servers && 2 * (answers + 1) > servers,
        ),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'the majority threshold itself is wrong',
      seen: ({ rows }) => rows({ test: voteCountTest, tag: 'one-vote-short', withoutTag: 'even-cluster' }).length > 0,
    },
    {
      kind: 'test',
      weight: -3,
      says: 'no leader is elected even when all logs are equal',
      seen: ({ failed }) => failed('elects a leader when all logs are equal'),
    },
  ],
};
