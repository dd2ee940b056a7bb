import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-ALL-OR-NOTHING',
  title: 'commitIndex does not rise at all if leaderCommit is beyond the verified entries',
  fix: 'Raise commitIndex as far as the message allows: to the smaller of leaderCommit and prevLogIndex + entries.length.',
  step: 4,
};
