import type { Mistake } from '#mistake';

const voteCountTest = "counts each server's vote once per term, and adopts a reply's higher term";

export const mistake: Mistake = {
  id: 'L5-HALF',
  title: 'exactly half of the servers counts as a majority',
  symptom: 'The network splits four servers into two halves, and each half elects a leader of the same term.',
  why: 'With three or five servers, "at least half" and "more than half" need the same number of votes. Also, ctx.peers excludes this server, so its length is one less than the cluster size.',
  hints: [
    'The network splits four servers into two halves. How many votes can a candidate get in each half, its own included?',
    'A candidate needs votes from a majority of all servers (Raft §5.2). Any two majorities share a server, and that server votes only once per term. Two halves may share no server.',
    'The cluster has ctx.peers.length + 1 servers. Your votes, including your own, must be strictly more than half of that: three of four, four of six.',
  ],
  source: 'Raft §5.2',
  step: 3,
  affects: ['startElection', 'onVoteReply'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: "a candidate's own vote elects it with two servers, but not with three",
      seen: ({ rows }) =>
        rows({ tag: 'two-servers', field: 'role' }).some(({ value }) => value === 'leader') &&
        rows({ withoutTag: 'two-servers', field: 'role' }).length === 0,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'half of the votes elects a leader with four or six servers, but the count is correct with five',
      seen: ({ rows }) =>
        rows({ test: voteCountTest, tag: 'even-cluster', kind: 'leads-without-majority' }).length > 0 &&
        rows({ test: voteCountTest, tag: 'five-servers' }).length === 0,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a server became leader with votes from exactly half of the servers',
      seen: ({ votes }) =>
        votes.wins.some(({ votes: count, answers, servers }) => 2 * count === servers && answers < count),
    },
  ],
};
