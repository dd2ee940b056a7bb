import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-RECOUNT',
  title: "nextCommitIndex leaves out the leader's copy, although quorumMatch counts it",
  fix: 'Call quorumMatch(view) instead of counting the copies again. matchIndex has only the followers.',
  step: 2,
};
