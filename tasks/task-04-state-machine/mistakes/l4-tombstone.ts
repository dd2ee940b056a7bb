import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-TOMBSTONE',
  title: 'delete leaves the key in the store, with an empty value',
  fix: 'Remove the key with values.delete(key). A key that holds null still exists, for the digest and for cas.',
  step: 3,
};
