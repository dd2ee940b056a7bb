// Tries every order in which two backups can get a Byzantine primary's messages. No correct replica may equivocate
// (NO-EQUIV), a committed request must keep its number (COMMIT-KEPT), and the replicas must execute the same requests
// (BFT-AGREE). Some order must reach each goal, so that code that rejects every NEW-VIEW fails too.
// An exploration that reaches its limit on states or runs stops there, and passes without a check of its goals.

import { explore, say, test, viewChangeRules } from '#harness/suite';
import { A, B, four } from './calls.ts';

test('tolerates a Byzantine new primary, regardless of message order', () => {
  const backups = ['S3', 'S4'];
  // The backups send these messages during the setup, so S2 can include them without forging a signature.
  const correctViewChanges = backups.map((id) => four.viewChange(id, 1, [four.certificate(0, 1, A)]));
  const viewChangeOfS2 = four.viewChange('S2', 1);
  const unprovenViewChange = four.viewChange('S2', 1, [four.certificate(0, 1, B, 0)]);
  const planWithB = [{ seq: 1, request: B }];
  // Only the first NEW-VIEW is valid. The others give A's number to B, or rest on a single replica's VIEW-CHANGE.
  const byzantineMessages = [
    viewChangeOfS2,
    four.viewChange('S2', 2),
    four.newView(1, [viewChangeOfS2, ...correctViewChanges]),
    four.newView(1, [viewChangeOfS2, ...correctViewChanges], planWithB),
    four.newView(1, [unprovenViewChange, ...correctViewChanges], planWithB),
    four.newView(1, [viewChangeOfS2, viewChangeOfS2, viewChangeOfS2]),
    four.prePrepare(1, 1, B),
  ];
  return explore({
    name: 'S3 and S4 have left view 0, S1 is silent, and S2 is Byzantine; messages may be reordered, duplicated or lost',
    servers: 4,
    clients: 2,
    adversaries: { S2: { do: 'puppet' } },
    network: 'reordering',
    setup: [
      ...say('C1', ['S1'], A),
      { do: 'deliver' },
      { do: 'crash', node: 'S1' },
      ...say('C2', backups, B),
      ...backups.map((node) => ({ do: 'fire', node, timer: 'view' }) as const),
    ],
    lies: byzantineMessages.map((message) => ({ from: 'S2', to: backups, message })),
    may: [{ do: 'fire', nodes: backups, timer: 'view', when: [{ field: 'view', is: 1 }] }],
    goals: [1, 2].map((view) => ({
      node: 'S4',
      when: [
        { field: 'view', is: view },
        { field: 'status', is: 'normal' },
      ],
      otherwise: `S4 can never enter view ${view}`,
      rule: viewChangeRules.progress,
    })),
    checkers: ['NO-EQUIV', 'COMMIT-KEPT', 'BFT-AGREE'],
    // A design that stores duplicates has infinitely many states, and each is large.
    statesMax: 8000,
  });
});
