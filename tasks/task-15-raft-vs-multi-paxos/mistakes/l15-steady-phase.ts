import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-STEADY-PHASE',
  title: 'the steady metrics do not cover exactly the events of the steady phase',
  fix: 'Use steady from phasesOf. It runs from the first request until the leader stops receiving messages, by position in the trace and not by time.',
  step: 3,
};
