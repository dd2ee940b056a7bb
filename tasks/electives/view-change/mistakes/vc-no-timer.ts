import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-NO-TIMER',
  title: 'the timer does not start after 2f + 1 replicas have joined the view change',
  symptom: 'If the new primary is faulty too, the replicas wait for its NEW-VIEW for ever.',
  why: 'One view change is enough in most runs.',
  hints: [
    'The primaries of views 0 and 1 are both silent. What makes your replica move to view 2?',
    'With 2f + 1 VIEW-CHANGE messages, a replica starts its timer (Castro & Liskov 1999, §4.5.2).',
    'While you are changing views, call ctx.startTimer once 2f + 1 replicas have sent a VIEW-CHANGE for your view or a later one. Count your own message too, and check again after each move.',
  ],
  source: 'Castro & Liskov 1999, §4.5.2',
  step: 5,
  affects: ['onTimeout', 'onViewChange', 'onNewView'],
};
