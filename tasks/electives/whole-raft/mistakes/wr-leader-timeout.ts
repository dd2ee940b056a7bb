import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-LEADER-TIMEOUT',
  title: "a leader's election timer still starts an election",
  fix: 'Cancel the election timer when a server wins, or ignore it while the server leads. A leader gets no heartbeats, so nothing restarts its timer.',
  step: 1,
};
