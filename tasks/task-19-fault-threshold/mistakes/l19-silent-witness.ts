import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-SILENT-WITNESS',
  title: 'the verdict is right, but silent is not at most f replicas without which fewer than Q remain',
  fix: 'If Q is not live, any f replicas block it, such as the first f. More than f would break the fault model, and fewer may leave a quorum.',
  step: 2,
};
