import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-LEADER-COMMIT',
  title: "leaderCommit is not the leader's commitIndex",
  fix: 'Set leaderCommit to state.commitIndex. Followers apply the entries up to it, and the end of your log may not be committed yet.',
  step: 2,
};
