import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-TIMEOUTS-FIXED',
  title: "a timeout doesn't grow with the round, or stops growing at a limit",
  fix: 'Let all three timeouts grow without a limit, such as 100 + 60 * round ms. Nobody knows how slow the network is, so some round must be long enough.',
  step: 3,
};
