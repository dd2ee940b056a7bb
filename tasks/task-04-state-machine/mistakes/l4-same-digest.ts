import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-SAME-DIGEST',
  title: 'the digest is the same for every store',
  fix: 'Return keyOf(store.values). JSON.stringify, String and Object.keys do not see the entries of a Map.',
  step: 3,
};
