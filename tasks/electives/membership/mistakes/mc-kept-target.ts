import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-KEPT-TARGET',
  title: 'the leader still replicates to a new server after it has given up on it',
  fix: 'Forget the new server together with the change, so that replicationTargets returns only the members again.',
  step: 5,
};
