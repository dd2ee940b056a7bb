import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-RAISED-EARLY',
  title: 'lastApplied is raised before an await, while its command has not run yet',
  fix: 'Raise lastApplied only after the command is done. To keep a second call out meanwhile, put the loop inside ctx.runExclusive.',
  step: 4,
  affects: ['applyCommitted'],
};
