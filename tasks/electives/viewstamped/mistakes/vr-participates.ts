import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-PARTICIPATES',
  title: 'a recovering replica takes part in the protocol',
  symptom:
    'The replica reports an empty or stale log in place of the log that it lost, and a committed operation disappears.',
  why: 'The handlers compare view numbers, and a restarted replica is at view 0.',
  fix: 'While recovering, only send Recovery and collect the responses.',
  hints: [
    'Your replica has just restarted, and its log is empty. What can it truthfully tell the others?',
    'A recovering replica may have forgotten what it acknowledged, so no other replica may rely on it until it has recovered (§4.3).',
    'Find the handler that acted in the failing example. While the status is recovering, it may only continue the recovery.',
  ],
  source: 'VR Revisited §4.3',
  step: 4,
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a recovering replica changes its status or sends messages too early',
      seen: ({ rows }) =>
        rows({
          tag: 'abstains',
          kind: [
            'status-normal',
            'status-view-change',
            'unexpected-RecoveryResponse',
            'unexpected-StartViewChange',
            'unexpected-DoViewChange',
          ],
        }).length > 0,
    },
    {
      kind: 'rule',
      weight: 0,
      says: 'a later view lacks a committed operation',
      seen: ({ broke }) => broke('OPERATION-KEPT'),
    },
  ],
};
