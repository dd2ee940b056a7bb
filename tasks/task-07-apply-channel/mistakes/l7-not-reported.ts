import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-NOT-REPORTED',
  title: 'entries are executed, but not reported with ctx.apply',
  fix: 'Call ctx.apply(index, entry, result) right after you raise lastApplied, on every server and for every entry.',
  step: 1,
};
