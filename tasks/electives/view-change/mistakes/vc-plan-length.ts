import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-PLAN-LENGTH',
  title: 'a NEW-VIEW is accepted with fewer or more pre-prepares than the plan has',
  fix: 'Compare the two lengths before you compare the items. Otherwise a faulty primary can drop the last committed request, or add one of its own.',
  step: 7,
};
