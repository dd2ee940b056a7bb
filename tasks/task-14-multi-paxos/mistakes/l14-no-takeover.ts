import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-NO-TAKEOVER',
  title: 'the candidate does not become the leader when a majority has promised its ballot',
  fix: "Count this server's own promise too, and compare with half of ctx.peers.length + 1. Compare ballots with ctx.compare, because === doesn't match a copy. Then set role to 'leader'.",
  step: 4,
};
