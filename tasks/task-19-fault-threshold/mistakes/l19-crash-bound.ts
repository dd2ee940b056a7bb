import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-CRASH-BOUND',
  title: 'maxFaults uses the bound for crashes, n ≥ 2f + 1',
  fix: 'Byzantine faults need n ≥ 3f + 1, because f replicas may be silent while another f lie. Divide n - 1 by three, and round down.',
  step: 1,
};
