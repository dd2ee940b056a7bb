import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-FLIP-DESPITE-CHECKSUM',
  title: 'bit-flip counts as Byzantine even if the system uses checksums',
  fix: 'Treat bit-flip as an omission if checksum is true. The receiver drops the corrupted message, so it is only lost.',
  step: 7,
};
