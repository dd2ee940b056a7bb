import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-FENCED-STORED',
  title: "a write that is rejected as 'fenced' still changes the value or the highest token",
  fix: 'Check the token first, and return the error before you store anything.',
  step: 4,
};
