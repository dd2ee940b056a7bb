import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-PROOF-ROUND',
  title: "the proof is looked for in another round than the proposal's validRound",
  fix: 'Count the prevotes for the proposed value in exactly the round that the proposal names as its validRound, not in your own validRound or the current round.',
  step: 6,
};
