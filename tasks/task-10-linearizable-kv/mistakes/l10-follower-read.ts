import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-FOLLOWER-READ',
  title: "a server that isn't the leader answers a read from its own state machine",
  fix: "Use ctx.query only if state.role is 'leader'. Pass any other server's reads to ctx.propose, which tells the client to try the leader.",
  step: 3,
};
