import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-GET-MISSING',
  title: 'a get of a missing key does not return the value null',
  fix: 'Return { ok: true, value: values.get(key) ?? null }. A missing key is no failure for get, and Map.get gives undefined for it.',
  step: 1,
};
