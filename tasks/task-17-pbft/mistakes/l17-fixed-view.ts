import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-FIXED-VIEW',
  title: 'the code assumes view 0 and its primary, instead of using the current view',
  fix: 'Take the view of each message that you send from state.view, and the primary from ctx.primaryOf(state.view). S1 is the primary only in some views.',
  step: 1,
};
