import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-LONE',
  title: 'a single server never wins: the votes are counted only when a reply arrives, or the majority is too high',
  symptom: 'A single-server cluster never elects a leader. The server keeps starting new elections.',
  why: "With three servers a candidate's own vote is never enough, so it works to count only when replies arrive.",
  hints: [
    'A cluster has one server. How many votes does it need, how many does it have after voting for itself, and which line of your code checks that?',
    'A candidate votes for itself, and wins with votes from a majority of the servers in the full cluster (Raft §5.2). One of one is a majority.',
    'Check for a majority at the end of startElection too. You have won if your votes, your own included, are more than half of ctx.peers.length + 1.',
  ],
  source: 'Raft §5.2',
  step: 3,
  affects: ['startElection'],
};
