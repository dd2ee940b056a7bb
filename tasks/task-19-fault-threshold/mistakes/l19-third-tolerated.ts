import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-THIRD-TOLERATED',
  title: 'maxFaults allows a third of the replicas to be faulty, although n must be greater than 3f',
  fix: 'Solve n ≥ 3f + 1 for f: subtract one from n, divide by three, and round down.',
  step: 1,
};
