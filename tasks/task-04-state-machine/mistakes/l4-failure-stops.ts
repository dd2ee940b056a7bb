import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-FAILURE-STOPS',
  title: 'a failed command does not count as applied',
  fix: 'Raise lastApplied and report the result whatever result.ok is, and go on to the next entry. A failed command would fail again on every retry.',
  step: 2,
};
