import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-OWN-PROMISE',
  title: 'a new leader leaves out the values that it has accepted itself',
  symptom:
    'A value that the new leader helped to choose is replaced, because no other server in its majority reports it.',
  why: 'The candidate sends itself no prepare, so it counts its own promise without building a report.',
  hints: [
    'S1 and S3 have accepted "b" in slot 1. S1 then wins with its own promise and S2\'s. Which of the two promises can report "b"?',
    "The leader takes each slot's value from the promises of a whole majority (Paxos Made Simple §2.2, P2c). If it counts itself in that majority, its own accepted values count too.",
    'Where you count your own promise, collect your accepted values from fromSlot on, as onPrepare does. Compare them with the other reports, slot by slot.',
  ],
  source: 'Paxos Made Simple §2.2 (P2c), §3',
  step: 4,
  affects: ['startPrepare', 'onPromise'],
};
