import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-SAME-MAJORITY',
  title: 'every attempt asks the same majority, so one acceptor that is down blocks the proposer',
  fix: 'Send each prepare to all acceptors in ctx.peers. Then any majority that is running can answer.',
  step: 5,
  affects: ['startPrepare'],
};
