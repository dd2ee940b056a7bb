import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-SKIP-BLOCKS',
  title: 'a skipped request does not advance state.lastExecuted, so all later requests wait for ever',
  fix: 'Set state.lastExecuted to the number of a skipped request too, and continue with the next one.',
  step: 4,
};
