import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-HALF',
  title: 'exactly half of the servers counts as a majority',
  symptom:
    'In a cluster of four, the leader commits an entry that only two servers hold. If half is enough for a decision, the other two servers can also decide, without that entry.',
  why: 'With three or five servers, "at least half" and "more than half" need the same number of servers. So n / 2 looks correct until the cluster size is even.',
  hints: [
    'How many of four servers must hold an entry so that any two such groups have a server in common?',
    'Committing an entry requires a majority of the servers (Raft §5.3). Then every later majority, such as the voters in an election, includes a server that has the entry (§5.4).',
    'Require more than half of all voters, the leader included: Math.floor(voters.length / 2) + 1. That is three of four, and two of two.',
  ],
  source: 'Raft §5.3',
  step: 1,
  affects: ['quorumMatch', 'nextCommitIndex'],
};
