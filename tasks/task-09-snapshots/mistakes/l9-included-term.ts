import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-INCLUDED-TERM',
  title: 'lastIncludedTerm is not the term of the last applied entry',
  fix: "Use ctx.log.termAt(state, state.lastApplied). That entry can be older than currentTerm and than the log's last entry, and its index is no array position.",
  step: 2,
};
