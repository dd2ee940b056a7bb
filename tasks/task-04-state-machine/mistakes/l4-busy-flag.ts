import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-BUSY-FLAG',
  title: 'after one call of applyCommitted, later calls apply nothing, as if a busy flag stayed set',
  fix: 'If you keep a flag in state.own, clear it on every way out of the function, also on an early return. try/finally does that.',
  step: 2,
};
