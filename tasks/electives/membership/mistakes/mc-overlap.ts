import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-OVERLAP',
  title: 'a second change starts while one is in progress',
  symptom: 'Configurations that differ by two servers are in use at once, or the first request never gets a reply.',
  why: 'A change has two phases, and only the second is visible in the log.',
  fix: 'Reply busy to new requests until you have replied to the current request.',
  hints: [
    'S4 is catching up, or its entry is not yet committed. What does a second request do in each case?',
    'A new change may begin only when the previous one is committed (Raft thesis §4.1).',
    'Return the error "busy" while a new server is catching up, and while the configuration\'s index is above commitIndex. Do this for both adding and removing a server.',
  ],
  source: 'Raft thesis §4.1',
  step: 5,
  affects: ['onChangeRequest', 'advanceChange', 'onSteppedDown', 'replicationTargets'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the leader accepts a request while another change is in progress',
      seen: ({ rows }) => rows({ kind: ['unexpected-entry', 'no-reply'], details: { stage: 'busy' } }).length > 0,
    },
  ],
};
