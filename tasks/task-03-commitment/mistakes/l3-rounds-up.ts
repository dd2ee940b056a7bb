import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-ROUNDS-UP',
  title: 'in a cluster of odd size, the code requires one copy more than a majority',
  fix: 'Round down before you add 1: a majority is Math.floor(voters.length / 2) + 1, which is 3 of 5. voters already includes the leader, so add no server for it.',
  step: 1,
};
