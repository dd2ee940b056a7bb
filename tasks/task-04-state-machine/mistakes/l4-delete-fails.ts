import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-DELETE-FAILS',
  title: 'deleting a missing key is reported as a failure',
  fix: 'Return { ok: true, value: null } whether or not the key existed. Only cas and an unknown op can fail.',
  step: 1,
};
