import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-LOG-NOT-STORED',
  title: 'append or truncateFrom leaves state.log unchanged',
  fix: 'concat and slice return a new array, so assign it to state.log. Or use push and splice, which change the array itself.',
  step: 1,
};
