import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-UNQUOTED',
  title: 'keys and values are joined without quoting, so different stores can give the same digest',
  fix: 'Use keyOf(store.values). It quotes strings and marks arrays and objects, so a key or a value can never look like a separator or another value.',
  step: 3,
  affects: ['digest'],
};
