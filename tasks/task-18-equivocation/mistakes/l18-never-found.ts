import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-NEVER-FOUND',
  title: 'no conflict is ever found, because the earlier vote is not stored, is replaced, or is not looked up again',
  fix: 'Store the first vote inside state.evidence, and create its record with ??=, not with ??. Use a key of signer, type, view and seq, without the digest, and read the stored vote before you write a new one.',
  step: 1,
};
