import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-RESULT-CHANGED',
  title: "the reported result is not the state machine's own result",
  fix: 'ctx.execute already returns a complete result, with ok and a value or an error. Pass it on as it is, without wrapping or unpacking it.',
  step: 1,
};
