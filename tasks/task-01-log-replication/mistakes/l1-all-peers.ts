import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-ALL-PEERS',
  title: "one follower's success raises matchIndex for the other followers too",
  fix: 'Update only state.matchIndex[from]. A reply says nothing about the other followers.',
  step: 4,
};
