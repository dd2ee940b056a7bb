import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-SENT-ONCE',
  title: 'a lost entry is not sent again until a new command arrives',
  fix: "Let every heartbeat carry the entries from the follower's nextIndex on, until a success confirms them.",
  step: 4,
};
