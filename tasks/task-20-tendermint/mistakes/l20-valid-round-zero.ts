import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-VALID-ROUND-ZERO',
  title: 'a validRound of 0 counts as no valid value',
  fix: 'Test state.validRound !== -1. Round 0 is a real round, but 0 is falsy and not above 0.',
  step: 5,
};
