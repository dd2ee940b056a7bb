import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-STEP-DOWN',
  title: 'a leader that removes itself steps down at the wrong time',
  symptom: 'Too early, the change may never be committed. Too late, a server that may be switched off still leads.',
  why: 'Stepping down is tied to the request, but the entry can outlive the request and the term.',
  fix: 'Step down whenever your configuration is committed and excludes you.',
  hints: [
    'You append your own removal, lose the leadership, and win it again. At which moment should you leave?',
    'A removed leader steps down once the new configuration is committed (thesis §4.2.2).',
    'In advanceChange, check the configuration and commitIndex, whether or not a request is pending.',
  ],
  source: 'Raft thesis §4.2.2',
  affects: ['onChangeRequest', 'advanceChange', 'onSteppedDown', 'replicationTargets'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'only a leader that removes itself has the wrong role',
      seen: ({ rows }) =>
        rows({ kind: 'role', test: 'leads until its own removal is committed' }).length > 0 &&
        rows({ kind: 'role', test: 'removes a server, and replies once that is committed' }).length === 0,
    },
  ],
};
