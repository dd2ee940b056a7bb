import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-SIGNATURES-ONLY',
  title: 'any two validly signed votes are accepted as evidence',
  fix: 'Also require the same signer, type, view and seq, and different digests. A Byzantine replica can pair real votes that have nothing to do with each other.',
  step: 5,
};
