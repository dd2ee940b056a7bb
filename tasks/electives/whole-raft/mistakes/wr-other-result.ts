import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-OTHER-RESULT',
  title: "a former leader gives a waiting client the result of another leader's entry at the same index",
  fix: 'When a leader steps down, answer its waiting clients with error 13 and forget them. Or check that the applied entry holds their request.',
  step: 2,
};
