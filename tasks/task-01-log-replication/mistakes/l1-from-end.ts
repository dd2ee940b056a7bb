import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-FROM-END',
  title: "a rejection sets nextIndex from the end of the leader's log, so further rejections lower it no more",
  fix: "Lower the follower's current nextIndex, so that each rejection goes one entry further back.",
  step: 4,
};
