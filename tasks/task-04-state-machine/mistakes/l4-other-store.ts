import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-OTHER-STORE',
  title: 'the commands do not run on state.machine, so their changes are lost',
  fix: 'Pass state.machine itself to applyCommand. A new or copied store is gone after the call, and ctx.apply only reports a result.',
  step: 2,
};
