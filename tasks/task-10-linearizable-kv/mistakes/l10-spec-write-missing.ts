import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-SPEC-WRITE-MISSING',
  title: 'a write of a missing key gets an error, instead of creating the key',
  fix: 'Handle a write before you check for a missing key. Only a read and a cas need the key to exist.',
  step: 1,
};
