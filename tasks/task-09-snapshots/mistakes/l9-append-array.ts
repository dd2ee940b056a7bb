import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-APPEND-ARRAY',
  title: 'append does not add each of its entries as an item of state.log',
  fix: 'entries is an array of all arguments after state. Spread it, as in state.log.push(...entries).',
  step: 1,
};
