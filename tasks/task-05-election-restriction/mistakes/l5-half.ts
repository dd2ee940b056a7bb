import type { Mistake } from '#mistake';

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
};
