import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-WRONG-STEP',
  title: 'step is not the index of the event that breaks the rule',
  fix: 'Return the position of the offending vote or proposal in events, counted from 0. The earlier event belongs in the witness.',
  step: 1,
};
