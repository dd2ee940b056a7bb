import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-NO-NOOP',
  title: 'a skipped command is not replaced by a no-op, so the state machine misses its index',
  fix: "To skip a command, still await ctx.execute at its index, with { op: 'noop' }. The state machine throws if the next index has a gap before it.",
  step: 3,
};
