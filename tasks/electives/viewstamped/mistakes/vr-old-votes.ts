import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-OLD-VOTES',
  title: 'messages for an earlier view still count',
  symptom: 'A view starts from a log that its sender has extended since, and a committed operation is lost.',
  why: 'The collected messages are cleared when a view change succeeds, but it can also fail.',
  fix: 'Count only the messages for the view that you are changing to.',
  hints: [
    'View 1 times out with one message collected. How many do you have for view 2?',
    'Each step counts messages for the replica’s own view number (§4.2).',
    'Clear the collected messages on every move, and ignore messages for lower views.',
  ],
  source: 'VR Revisited §4.2',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a quorum is reached too early only after a failed view change',
      seen: ({ rows }) =>
        rows({ tag: 'old-view', kind: ['unexpected-DoViewChange', 'status-normal'] }).length > 0 &&
        rows({ tag: 'duplicate' }).length === 0,
    },
  ],
};
