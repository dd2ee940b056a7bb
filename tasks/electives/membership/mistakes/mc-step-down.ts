import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-STEP-DOWN',
  title: 'a leader does not step down when its own removal is committed',
  symptom: 'The removed server keeps leading, so the administrator may switch off the active leader.',
  why: 'Nothing in basic Raft makes a leader step down within its term.',
  hints: [
    'You append your own removal. At which moment should you step down? Is it the same moment if you lose leadership first, and are elected again?',
    'A removed leader steps down once the new configuration is committed (Raft thesis §4.2.2).',
    'In advanceChange, step down once the configuration excludes you and its index is at most commitIndex, and not before. Check this whether or not a request is pending.',
  ],
  source: 'Raft thesis §4.2.2',
  step: 4,
  affects: ['onChangeRequest', 'advanceChange', 'onSteppedDown', 'replicationTargets'],
};
