import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-GET-FALSY',
  title: "get returns null for a stored 0, '' or false",
  fix: 'Use ?? null or values.has(key), not || or a truthiness test. Only a missing key reads as null.',
  step: 1,
};
