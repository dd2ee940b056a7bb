import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-LONE',
  title: 'votes are counted only when a reply arrives, so a single server never wins',
  symptom: 'A single-server cluster never elects a leader. The server keeps starting new elections.',
  why: "With three servers a candidate's own vote is never enough, so it works to count only when replies arrive.",
  hints: [
    'A cluster has one server. How many votes does it need, how many does it have after voting for itself, and which line of your code checks that?',
    'A candidate votes for itself, and wins with votes from a majority of the servers in the full cluster (Raft §5.2). One of one is a majority.',
    'Move the majority check into its own function. Call it whenever a vote is added, also at the end of startElection.',
  ],
  source: 'Raft §5.2',
  step: 3,
  affects: ['startElection'],
};
