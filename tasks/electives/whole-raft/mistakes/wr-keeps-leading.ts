import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-KEEPS-LEADING',
  title: 'a leader that adopts a higher term keeps its role or goes on sending heartbeats',
  fix: 'Become a follower and stop the heartbeats whenever you adopt a term. The server was not elected in that term.',
  step: 1,
};
