import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-PLAN-ORDER',
  title: 'the assignments are not in ascending order of seq',
  fix: 'Build the plan by counting up from the checkpoint, or sort it with (a, b) => a.seq - b.seq. The certificates come in any order.',
  step: 3,
};
