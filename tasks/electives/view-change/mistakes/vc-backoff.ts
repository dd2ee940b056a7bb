import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-BACKOFF',
  title: 'the timeout does not double with each move to a later view',
  symptom: 'On a slow network, every view is abandoned before it can execute a request.',
  why: 'A fixed timeout works as long as messages are fast.',
  hints: [
    'A view needs one second to execute a request. When does your timeout exceed that?',
    'Each further view change waits twice as long (Castro & Liskov 1999, §4.5.2).',
    "Double state.timeoutMs whenever you move to a later view, also when you join other replicas. You don't need to reset it: the node does that.",
  ],
  source: 'Castro & Liskov 1999, §4.5.2',
  step: 5,
  affects: ['onTimeout', 'onViewChange', 'onNewView'],
};
