import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-EXPLAIN-OTHER-BALLOT',
  title: 'promises for another ballot are used to explain a proposal',
  fix: "Take only the promises whose n equals the proposal's n. The others went to a different attempt.",
  step: 4,
};
