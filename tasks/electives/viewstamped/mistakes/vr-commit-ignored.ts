import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-COMMIT-IGNORED',
  title: "a replica enters a view, but does not adopt that view's commit number",
  fix: 'When you adopt the log, also raise commitNumber to the one that came with it.',
  step: 3,
};
