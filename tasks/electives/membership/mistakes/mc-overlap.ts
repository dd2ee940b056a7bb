import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-OVERLAP',
  title: 'a second change starts while one is in progress',
  symptom: 'Configurations that differ by two servers are in use at once, or the first request never gets a reply.',
  why: 'A change has two phases, and only the second is visible in the log.',
  hints: [
    'S4 is catching up, or its entry is not yet committed. What does a second request do in each case?',
    'A new change may begin only when the previous one is committed (Raft thesis §4.1).',
    'Return the error "busy" while a new server is catching up, and while the configuration\'s index is above commitIndex. Do this for both adding and removing a server.',
  ],
  source: 'Raft thesis §4.1',
  step: 5,
  affects: ['onChangeRequest', 'advanceChange', 'onSteppedDown', 'replicationTargets'],
};
