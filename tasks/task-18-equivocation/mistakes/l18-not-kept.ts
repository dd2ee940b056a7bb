import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-NOT-KEPT',
  title: 'evidence that a replica finds is missing from its report',
  fix: 'Store the evidence inside state.evidence, and create its record with ??=, not with ??. Return the values of that same record from report.',
  step: 2,
};
