import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-DIGEST-SKIPS',
  title: 'the digest leaves out some keys, such as those that hold null',
  fix: 'Pass the Map itself to keyOf. Do not filter it, or copy it into an ordinary object, which loses the key __proto__.',
  step: 3,
};
