// Tries every order of events in a cluster of three. No order may give a term a second no-op (NO-OP), lose a committed
// entry (LC, SMS), or serve a read with an index that misses one (READ-INDEX). Some order must reach each model's goal,
// so that code that appends no no-op fails too.
// A model with the network `immediate` doesn't reorder messages: each arrives at once or is lost.
// An exploration that reaches its limit on states or runs stops there, and passes without a check of its goals.

import { explore, put, raftRules, test } from '#harness/suite';
import { readRequest } from './calls.ts';
import { afterLeaderCrash } from './models.ts';

test('never loses a committed entry, even if messages are lost', () =>
  explore({
    name: 'three servers, up to four terms, no client; each message arrives immediately or is lost',
    servers: 3,
    network: 'immediate',
    setup: [
      { do: 'fire', node: 'S1', timer: 'election' },
      { do: 'deliver', until: { node: 'S1', field: 'role', is: 'leader' } },
      { do: 'deliver', among: ['S1'] },
    ],
    may: [{ do: 'fire', nodes: ['S1', 'S2'], timer: 'election', when: [{ field: 'currentTerm', atMost: 3 }] }],
    // Without client requests, only a leader reads these fields.
    stale: [{ fields: ['nextIndex', 'matchIndex', 'leaderId'], unless: { field: 'role', is: 'leader' } }],
    goals: [
      {
        node: 'S1',
        when: [{ field: 'commitIndex', atLeast: 2 }],
        otherwise: 'S1 never commits entry 2, for which it must append a no-op in each of its terms',
        rule: raftRules.firstEntry,
      },
    ],
    checkers: ['NO-OP', 'MAJORITY', 'COMMIT-MONO', 'LC', 'SMS', 'APPLY-ORDER'],
    statesMax: 300_000,
  }));

test('appends one no-op and serves only safe reads, regardless of message order', async () => {
  // S1 has committed entry 3 and crashed. S2 campaigns without knowing of that commit, and a read may come at any time.
  await explore({
    ...afterLeaderCrash,
    name: 'S2 and S3 start elections and get read requests; messages may be reordered, duplicated or lost',
    may: [
      { do: 'fire', nodes: ['S2', 'S3'], timer: 'heartbeat' },
      { do: 'fire', nodes: ['S3'], timer: 'election', times: 1 },
      { do: 'ask', nodes: ['S2', 'S3'], message: readRequest },
    ],
    statesMax: 50_000,
  });
  // From the same start, reads also race with a command, and with a crash and restart of the new leader.
  await explore({
    ...afterLeaderCrash,
    name: 'S2 is the leader, gets a command and reads, and crashes; messages may be reordered, duplicated or lost',
    may: [
      { do: 'fire', nodes: ['S2'], timer: 'heartbeat' },
      { do: 'ask', nodes: ['S2'], message: readRequest },
      { do: 'ask', nodes: ['S2'], message: put('x'), times: 1 },
      { do: 'crash', nodes: ['S2'], times: 1 },
      { do: 'restart', nodes: ['S2'] },
    ],
    statesMax: 50_000,
  });
});
