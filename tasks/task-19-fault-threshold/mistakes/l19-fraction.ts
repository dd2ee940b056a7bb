import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-FRACTION',
  title: 'a division is not rounded, so a bound can be a fraction',
  fix: 'Replicas come in whole numbers. Round (n - 1) / 3 down for the faults. For the least quorum, round (n + f) / 2 down, and add one.',
  step: 1,
};
