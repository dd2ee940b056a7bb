import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-PAST-LEADER',
  title: 'the follower commits entries that the leader has not committed',
  fix: "Take the smaller of leaderCommit and the last verified index, with Math.min. An entry that matches the leader's log may still lack a majority.",
  step: 4,
};
