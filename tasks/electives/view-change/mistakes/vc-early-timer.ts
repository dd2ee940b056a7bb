import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-EARLY-TIMER',
  title: 'the timer is started, or left running, before 2f + 1 replicas have joined the view change',
  symptom: 'A single replica times out through one view after another, and the others never catch up with it.',
  why: 'A Raft candidate restarts its timer at once.',
  hints: [
    'Only you suspect the primary. In which view are you a minute later?',
    'A replica waits for 2f + 1 VIEW-CHANGE messages before it starts its timer (Castro & Liskov 1999, §4.5.2).',
    'Call ctx.stopTimer whenever you move to a later view. Call ctx.startTimer only when 2f + 1 different replicas have sent a VIEW-CHANGE for that view or a later one.',
  ],
  source: 'Castro & Liskov 1999, §4.5.2',
  step: 5,
  affects: ['onTimeout', 'onViewChange', 'onNewView'],
};
