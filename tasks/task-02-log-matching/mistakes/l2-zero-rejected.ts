import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-ZERO-REJECTED',
  title: 'the consistency check rejects a message with prevLogIndex 0',
  fix: 'Every log matches at index 0, although it has no entry there. Compare ctx.log.termAt(state, prevLogIndex), which gives 0, with prevLogTerm, and do not treat that 0 as missing.',
  step: 1,
};
