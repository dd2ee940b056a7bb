import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-LATE-READ',
  title: "a read with a lower token than the highest one is answered, instead of getting 'fenced'",
  fix: "Compare a read's token with the highest token of any read or write of that lock. If it is lower, return the error and change nothing.",
  step: 5,
};
