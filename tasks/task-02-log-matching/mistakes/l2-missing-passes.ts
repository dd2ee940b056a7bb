import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-MISSING-PASSES',
  title: 'a message passes the consistency check when the log has no entry at prevLogIndex',
  fix: 'Reject the message unless ctx.log.termAt(state, prevLogIndex) equals prevLogTerm, with no other condition. A missing entry gives undefined, which must fail. Index 0 gives 0, which passes by itself.',
  step: 1,
};
