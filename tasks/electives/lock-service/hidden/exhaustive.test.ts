// Tries every order of events around one late write. No order may give a result that the log doesn't justify
// (LOCK-RESULTS) or lose an increment (NO-LOST-UPDATE). Some order must reach each goal, so that code that never
// expires a lease or rejects every write fails too.
// A model with the network `immediate` doesn't reorder messages: each arrives at once or is lost.
// An exploration that reaches its limit on states or runs stops there, and passes without a check of its goals.

import { explore, increment, lockRules, test } from '#harness/suite';

test('loses no update in any order of an expiry, a late write and a crash', () =>
  explore({
    name: "C1's write is delayed, and C2 wants the lock; S2 is the storage server; messages arrive at once or are lost",
    servers: 2,
    clients: 2,
    network: 'immediate',
    // S1 is the only replica. C1 holds the lock, and has reached its write, which has not arrived.
    setup: [
      { do: 'fire', node: 'S1', timer: 'election' },
      { do: 'ask', node: 'C1', message: increment('a') },
      { do: 'deliver', until: { node: 'C1', field: 'lockPhase', is: 'write' } },
      { do: 'deliver', among: ['S1'] },
      { do: 'fire', node: 'S1', timer: 'heartbeat' },
    ],
    setupAgoMs: 1000,
    may: [
      { do: 'fire', nodes: ['S1'], timer: 'heartbeat' },
      { do: 'ask', nodes: ['C2'], message: increment('a'), times: 1 },
      { do: 'fire', nodes: ['C1'], timer: 'retry', times: 1 },
      { do: 'fire', nodes: ['C2'], timer: 'retry', times: 2 },
      { do: 'crash', nodes: ['S2'], times: 1 },
      { do: 'restart' },
    ],
    goals: [1, 2].map((value) => ({
      node: 'C2',
      when: [
        { field: 'lockPhase', is: 'release' },
        { field: 'value', is: value },
      ],
      otherwise: `C2 never writes the value ${value}, which it must be able to do ${value === 1 ? "after C1's lease has expired" : "after C1's write"}`,
      rule: lockRules.progress,
    })),
    checkers: ['LOCK-RESULTS', 'NO-LOST-UPDATE'],
    statesMax: 50_000,
  }));
