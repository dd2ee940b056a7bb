import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-NO-TIMEOUT',
  title: 'a hopeless catch-up is never abandoned',
  symptom: 'One request for an unreachable or slow server blocks every later change.',
  why: 'The code waits for a round to end, but a dead server ends none and a slow one never ends a quick one.',
  fix: 'Limit both the time without progress and the number of rounds.',
  hints: [
    'The new server is switched off, or is always slow. When does the administrator get an answer?',
    'The leader aborts the change if the server is unavailable or too slow (thesis §4.2.1).',
    'Record when matchIndex last grew, and count the rounds. Reply timeout when either limit is exceeded.',
  ],
  source: 'Raft thesis §4.2.1',
  affects: ['onChangeRequest', 'advanceChange', 'onSteppedDown', 'replicationTargets'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a dead or slow server causes no timeout',
      seen: ({ rows }) =>
        rows({ kind: 'no-reply', details: { stage: 'stalled' } }).length > 0 ||
        rows({ kind: 'no-reply', details: { stage: 'always-slow' } }).length > 0,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'successful changes get no reply either',
      seen: ({ rows }) => rows({ kind: 'no-reply', details: { stage: 'change-committed' } }).length > 0,
    },
  ],
};
