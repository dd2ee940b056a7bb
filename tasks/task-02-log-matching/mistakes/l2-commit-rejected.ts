import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-COMMIT-REJECTED',
  title: 'a message that fails the consistency check still raises commitIndex',
  fix: 'Move the update of commitIndex after the consistency check. A rejected message verifies no entry of your log.',
  step: 4,
};
