import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-FIRST-ZERO',
  title: "a client's first request is skipped if its seq is 0",
  fix: "Don't treat a missing session as one with seq 0. If the client has no session, execute its request whatever the seq is.",
  step: 3,
};
