// Tries every order of events among three replicas. A committed operation must keep its position in every later view
// (OPERATION-KEPT), and a recovering replica must take no part in the protocol (RECOVER-FIRST). Some order must also
// reach each model's goal, so that code that never changes views fails too.
// A model with the network `immediate` doesn't reorder messages: each arrives at once or is lost.
// An exploration that reaches its limit on states or runs stops there, and passes without a check of its goals.

import { explore, put, test, vrRules } from '#harness/suite';
import { afterCommit } from './models.ts';

test('loses no operation, even if a replica restarts during view changes', async () => {
  // The primary of view 1, S2, lacks the committed operation, which must still reach view 2.
  await explore({
    ...afterCommit,
    name: 'two view changes and another request; messages arrive at once or are lost',
    network: 'immediate',
    may: [
      { do: 'fire', nodes: ['S3'], timer: 'view', when: [{ field: 'view', atMost: 1 }] },
      { do: 'ask', nodes: ['S2'], message: put('b'), when: [{ field: 'lastNormalView', is: 1 }], times: 1 },
    ],
    goals: [
      {
        node: 'S3',
        when: [
          { field: 'lastNormalView', is: 2 },
          { field: 'commitNumber', is: 2 },
        ],
        otherwise: 'S3 never reaches lastNormalView = 2 with commitNumber = 2',
        rule: vrRules.progress,
      },
    ],
  });
  // The only backup that holds the operation may forget it at any point of the view change.
  await explore({
    ...afterCommit,
    name: 'S3 restarts, and S2 begins a view change; messages may be reordered, duplicated or lost',
    network: 'reordering',
    may: [
      { do: 'fire', nodes: ['S2'], timer: 'view', times: 1 },
      { do: 'crash', nodes: ['S3'], times: 1 },
      { do: 'restart' },
    ],
    goals: [
      {
        node: 'S3',
        when: [
          { field: 'nonce', is: 1 },
          { field: 'lastNormalView', is: 1 },
        ],
        otherwise: 'S3 never reaches lastNormalView = 1 after its restart',
        rule: vrRules.progress,
      },
    ],
  });
});
