import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-PARTICIPATES',
  title: 'a recovering replica takes part in the protocol',
  symptom:
    'The replica reports an empty or stale log in place of the log that it lost, and a committed operation disappears.',
  why: 'The handlers compare view numbers, and a restarted replica is at view 0.',
  fix: 'While recovering, only send Recovery and collect the responses.',
  hints: [
    'Only you and the old primary held an operation. What does your DoViewChange contain after you restart?',
    'A recovering replica takes part in neither request processing nor view changes (§4.3).',
    'Check for the status recovering in every handler, including those for timeouts, StartView and Recovery.',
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
