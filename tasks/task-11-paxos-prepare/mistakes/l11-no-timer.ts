import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-NO-TIMER',
  title: 'an attempt starts without the retry timer, so a proposer that gets no replies never tries again',
  fix: "Call ctx.setTimer('retry', 200) in every startPrepare. The timer fires only once, and no nack arrives if the messages are lost.",
  step: 5,
  affects: ['startPrepare'],
};
