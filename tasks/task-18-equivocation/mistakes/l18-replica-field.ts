import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-REPLICA-FIELD',
  title: 'a vote is attributed to its replica field, which anyone can fill in, instead of to its signer',
  fix: 'Identify the voter by signer alone. The signature proves who signed, but a Byzantine replica can write any name into replica.',
  step: 1,
};
