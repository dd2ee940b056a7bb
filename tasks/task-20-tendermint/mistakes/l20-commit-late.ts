import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-COMMIT-LATE',
  title: 'ctx.commit is called after state.height is raised, so it decides for the wrong height',
  fix: 'Call ctx.commit first, because it decides for the current state.height. Then raise the height, and persist.',
  step: 2,
};
