import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-HINT-LOOP',
  title: 'a stale hint keeps sending the client back to a server that does not reply',
  fix: "Keep your own counter for the position in ctx.peers, and don't change it when you follow a hint. Then the client reaches every server in turn.",
  step: 5,
  affects: ['perform'],
};
