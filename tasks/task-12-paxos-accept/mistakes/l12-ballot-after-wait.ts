import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-BALLOT-AFTER-WAIT',
  title: 'the value is sent under a newer ballot, which started during a wait',
  fix: 'Copy state.ballot into a constant before any await or timer, and send the value only under that ballot. The promises say nothing about a newer one.',
  step: 2,
};
