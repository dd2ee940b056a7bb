import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-OTHER-BALLOT',
  title: 'promises for another ballot count for a proposal',
  fix: "Use only the promises whose n equals the proposal's n. A promise for another ballot reports the votes of another moment.",
  step: 3,
};
