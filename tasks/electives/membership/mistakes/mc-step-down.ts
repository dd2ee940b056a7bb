import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-STEP-DOWN',
  title: 'a leader that removes itself steps down at the wrong time',
  symptom:
    'If the leader steps down too early, the change may never be committed. If it steps down too late, the administrator may switch off the active leader.',
  why: 'The code steps down when it replies to the request. But the entry may be committed in a later term, when no request is waiting.',
  hints: [
    'You append your own removal. At which moment should you step down? Is it the same moment if you lose leadership first, and are elected again?',
    'A removed leader steps down once the new configuration is committed (Raft thesis §4.2.2).',
    'In advanceChange, step down once the configuration excludes you and its index is at most commitIndex, and not before. Check this whether or not a request is pending.',
  ],
  source: 'Raft thesis §4.2.2',
  step: 4,
  affects: ['onChangeRequest', 'advanceChange', 'onSteppedDown', 'replicationTargets'],
};
