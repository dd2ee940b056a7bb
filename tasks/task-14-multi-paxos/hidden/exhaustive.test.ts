// Tries every order of events among three servers. No ballot may be used twice (BALLOT-UNIQUE). In each slot, promises
// and votes must be on disk (SLOT-DUR), promises must be kept (SLOT-PROMISE-MONO), a ballot must have one value
// (SLOT-ONE-VALUE) that is safe to propose (SLOT-P2C), and only one value may be chosen (SLOT-AGREE). Some order must
// also reach each model's goal, so that code that does nothing fails too.
// A model with the network `immediate` doesn't reorder messages: each arrives at once or is lost.
// An exploration that reaches its limit on states or runs stops there, and passes without a check of its goals.

import { explore, test } from '#harness/suite';
import { canExecute, s1Leads, s2CanLead, slot1OpenSlot2Chosen, slotCheckers, writeRequest } from './models.ts';

test('chooses one value per slot, regardless of message order', async () => {
  // A takeover races with a proposal of the old leader, and both leaders have a command.
  await explore({
    name:
      'the leader S1 has a pending command; S2 starts an election and gets another command; messages arrive at ' +
      'once or are lost',
    servers: 3,
    network: 'immediate',
    setup: [...s1Leads, { do: 'deliver' }, { do: 'ask', node: 'S1', message: writeRequest('a', 'c1') }],
    may: [
      // Allowed at any time, because a leader may batch commands before sending them.
      { do: 'fire', nodes: ['S2'], timer: 'election', times: 1 },
      { do: 'ask', nodes: ['S2'], message: writeRequest('b', 'c2'), when: [{ field: 'role', is: 'leader' }], times: 1 },
    ],
    goals: [canExecute('S2', 2)],
    checkers: slotCheckers,
    statesMax: 40_000,
  });
  // Two candidates compete, and both must keep the value in slot 2, which only one of them has accepted.
  await explore({
    name:
      'S1 crashed with slot 1 open and slot 2 chosen; S2 and S3 start elections; messages arrive at once or are ' +
      'lost',
    servers: 3,
    network: 'immediate',
    start: slot1OpenSlot2Chosen,
    setup: [{ do: 'crash', node: 'S1' }],
    may: [
      { do: 'fire', nodes: ['S2'], timer: 'election', times: 1 },
      { do: 'fire', nodes: ['S3'], timer: 'election', times: 1 },
    ],
    goals: s2CanLead,
    checkers: slotCheckers,
    statesMax: 40_000,
  });
  // Replies for S2's first ballot may arrive during its second.
  await explore({
    name:
      'S3 is down, and S1 left slot 1 open and slot 2 chosen; S2 starts two elections; messages may be ' +
      'reordered, duplicated or lost',
    servers: 3,
    network: 'reordering',
    start: slot1OpenSlot2Chosen,
    setup: [{ do: 'crash', node: 'S3' }],
    may: [{ do: 'fire', nodes: ['S2'], timer: 'election', times: 2 }],
    goals: s2CanLead,
    checkers: slotCheckers,
    statesMax: 40_000,
  });
});
