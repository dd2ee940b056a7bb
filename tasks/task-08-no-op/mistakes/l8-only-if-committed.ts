import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-ONLY-IF-COMMITTED',
  title: "this term's no-op is recognised only once it is committed, so an earlier vote appends another",
  fix: 'Read the term at ctx.log.lastIndex(state), not at commitIndex or lastApplied. Most late votes arrive before the no-op is committed.',
  step: 2,
};
