import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-READ-VALUE',
  title: 'a read returns undefined for a missing value, or null for a stored value such as 0',
  fix: 'Reply with state.values[lock] ?? null. Unlike ||, the operator ?? keeps 0, false and the empty string.',
  step: 4,
};
