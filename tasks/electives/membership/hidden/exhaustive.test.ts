// Tries every order of events in small clusters. No order may break the lesson's rules or Raft's safety properties
// (`membershipInvariants`). Some order must reach each model's goal, so that code that rejects every change fails too.
// A model with the network `immediate` doesn't reorder messages: each arrives at once or is lost.
// An exploration that reaches its limit on states or runs stops there, and passes without a check of its goals.

import { addServer, explore, foundedBy, membershipInvariants } from '#harness/suite';
import { membershipRules, removeServer, staleFields, test } from '#harness/suite';

test('stays safe in every event order when configuration changes compete', async () => {
  // Two leaders' changes may compete, as in the bug published in 2015.
  await explore({
    name: 'S1 has an uncommitted change, and S2 is asked for another; messages arrive at once or are lost',
    ...foundedBy(4),
    network: 'immediate',
    setup: [
      { do: 'fire', node: 'S1', timer: 'election' },
      { do: 'deliver' },
      { do: 'ask', node: 'S1', message: removeServer('S2') },
      { do: 'deliver', among: ['S1'] },
    ],
    setupAgoMs: 1000,
    may: [
      { do: 'fire', nodes: ['S2'], timer: 'election', times: 1 },
      { do: 'ask', nodes: ['S2'], message: removeServer('S1'), times: 1 },
      { do: 'fire', nodes: ['S1'], timer: 'heartbeat', times: 1 },
      { do: 'fire', nodes: ['S1'], timer: 'election', times: 1 },
    ],
    stale: staleFields,
    goals: [
      {
        node: 'S2',
        when: [{ field: 'commitIndex', is: 3 }],
        otherwise: 'S2 never reaches commitIndex 3, for which it must commit the removal of S1',
        rule: membershipRules.progress,
      },
    ],
    checkers: membershipInvariants,
    statesMax: 100_000,
  });
  // One leader gets two requests in either order, and must carry them out one at a time.
  await explore({
    name: 'S1 is asked to add S3 and to remove itself; messages may be reordered, duplicated or lost',
    ...foundedBy(2, 1),
    network: 'reordering',
    setup: [{ do: 'fire', node: 'S1', timer: 'election' }, { do: 'deliver' }],
    setupAgoMs: 1000,
    may: [
      { do: 'ask', nodes: ['S1'], message: addServer('S3'), times: 1 },
      { do: 'ask', nodes: ['S1'], message: removeServer('S1'), times: 1 },
      { do: 'fire', nodes: ['S1'], timer: 'heartbeat' },
    ],
    stale: staleFields,
    goals: [
      {
        node: 'S1',
        when: [
          { field: 'commitIndex', is: 3 },
          { field: 'role', is: 'follower' },
        ],
        otherwise:
          'S1 never ends as a follower with commitIndex 3, for which it must commit both changes and step down',
        rule: membershipRules.progress,
      },
    ],
    checkers: membershipInvariants,
    statesMax: 50_000,
  });
});
