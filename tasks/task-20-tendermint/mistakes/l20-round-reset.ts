import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-ROUND-RESET',
  title: 'after a restart, the validator goes back to round 0, instead of continuing in its saved round',
  fix: "In onStart, keep state.round. Start that round only if state.step is 'propose', because otherwise you have already voted in it.",
  step: 7,
};
