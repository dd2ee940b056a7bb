import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-PARTICIPATES',
  title: 'a recovering replica takes part in the protocol',
  symptom:
    'The replica reports an empty or stale log in place of the log that it lost, and a committed operation disappears.',
  why: 'The handlers compare view numbers, and a restarted replica is at view 0.',
  hints: [
    'Your replica has just restarted, and its log is empty. What can it truthfully tell the others?',
    'A recovering replica may have forgotten what it acknowledged, so no other replica may rely on it until it has recovered (VR Revisited §4.3).',
    'Find the handler that acted in the failing example. Make it check the status first, and skip that action while the status is recovering.',
  ],
  fixes: {
    onTimeout: 'If the status is recovering, onTimeout only broadcasts a Recovery. It must not move to the next view.',
    onRecovery:
      'In onRecovery, respond only if the status is normal. A replica that is recovering itself has nothing reliable to report.',
    onStartViewChange:
      'Return at once from onStartViewChange if the status is recovering. This replica must not join a view change, or report its empty log.',
    onDoViewChange:
      'Return at once from onDoViewChange if the status is recovering. This replica must not join a view change, or count its own empty log.',
    onStartView:
      'Return at once from onStartView if the status is recovering. The message may be stale, so this replica may enter a view only by finishing its recovery.',
  },
  source: 'VR Revisited §4.3',
  step: 4,
};
