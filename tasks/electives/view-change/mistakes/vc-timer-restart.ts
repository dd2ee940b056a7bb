import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-TIMER-RESTART',
  title: 'a further VIEW-CHANGE restarts the timer, although the view stays the same',
  fix: 'Call ctx.stopTimer only when you move. ctx.startTimer leaves a running timer alone, so a faulty replica cannot delay the timeout.',
  step: 5,
};
