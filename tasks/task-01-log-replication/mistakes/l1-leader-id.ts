import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-LEADER-ID',
  title: "leaderId is not the leader's own name",
  fix: 'Set leaderId to ctx.id. peer is the follower that receives the message.',
  step: 2,
};
