import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-TWICE',
  title: 'the leader is in the list twice, so its copy counts double and the cluster seems one server larger',
  fix: 'voters already includes the leader. Build the list with exactly one index for each voter, and compute the majority from voters.length.',
  step: 1,
};
