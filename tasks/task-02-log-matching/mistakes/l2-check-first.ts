import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-CHECK-FIRST',
  title: 'a message that fails the consistency check is rejected before the server follows its leader',
  fix: 'Adopt a higher term and become a follower first, and compare the logs afterwards. The sender leads its term even if the logs differ.',
  step: 1,
};
