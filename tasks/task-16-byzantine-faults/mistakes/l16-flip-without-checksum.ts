import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-FLIP-WITHOUT-CHECKSUM',
  title: 'bit-flip counts as an omission even if the system has no checksums',
  fix: 'Treat bit-flip as an omission only if checksum is true. Without a checksum, the receiver believes the changed message.',
  step: 7,
};
