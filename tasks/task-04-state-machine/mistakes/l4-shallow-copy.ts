import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-SHALLOW-COPY',
  title: 'get returns a shallow copy, so a caller can still modify the nested data in the store',
  fix: 'Copy the value with structuredClone. A spread copies only the outer object or array.',
  step: 5,
};
