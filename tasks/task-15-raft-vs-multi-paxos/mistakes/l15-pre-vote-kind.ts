import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-PRE-VOTE-KIND',
  title: 'a pre-vote does not count as an election message',
  fix: 'Classify every RequestVote as an election message, even if isPreVote is true. It asks about leading, although it starts no election yet.',
  step: 1,
  affects: ['raft.kindOf'],
};
