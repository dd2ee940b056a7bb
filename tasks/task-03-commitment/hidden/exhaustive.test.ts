// Tries every order of events in small clusters. No order may commit an entry too early or lose a committed one, and
// some order must reach each model's goal, so that code that never commits fails too.
// A model with the network `immediate` doesn't reorder messages: each arrives at once or is lost.
// An exploration that reaches its limit on states or runs stops there, and passes without a check of its goals.

import { explore, logOf, put, raftRules, staleFields, test } from '#harness/suite';

test('never loses a committed entry, even if messages are lost', () =>
  explore({
    name: 'S1 or S2 may become leader; up to four terms and two commands; each message arrives immediately or is lost',
    servers: 3,
    network: 'immediate',
    // S1 leads term 1, and is the only server that has persisted entry 1.
    setup: [
      { do: 'fire', node: 'S1', timer: 'election' },
      { do: 'deliver' },
      { do: 'ask', node: 'S1', message: put('x') },
      { do: 'deliver', among: ['S1'] },
    ],
    may: [
      { do: 'fire', nodes: ['S1', 'S2'], timer: 'election', when: [{ field: 'currentTerm', atMost: 3 }] },
      { do: 'ask', message: put('y'), when: [{ field: 'role', is: 'leader' }], times: 1 },
    ],
    stale: staleFields,
    goals: [
      {
        node: 'S1',
        when: [{ field: 'commitIndex', is: 2 }],
        otherwise: 'S1 never reaches commitIndex 2',
        rule: raftRules.commitment,
      },
    ],
    checkers: ['MAJORITY', 'COMMIT-MONO', 'LC', 'SMS'],
    statesMax: 300_000,
  }));

test('commits an entry exactly when a majority has stored it', async () => {
  // With three servers, S3 is down, so a majority needs the leader's own copy. With four, half is not enough.
  // The indices pass from 9 to 10, where their order as strings differs.
  for (const servers of [3, 4]) {
    await explore({
      name: `${servers} servers start with nine entries, and two more commands arrive`,
      servers,
      start: Object.fromEntries(
        ['S1', 'S2', 'S3', 'S4']
          .slice(0, servers)
          .map((id) => [id, { currentTerm: 1, log: logOf(1, 1, 1, 1, 1, 1, 1, 1, 1) }]),
      ),
      network: 'immediate',
      setup: [
        { do: 'fire', node: 'S1', timer: 'election' },
        { do: 'deliver' },
        ...(servers === 3 ? [{ do: 'crash', node: 'S3' } as const] : []),
      ],
      may: [
        { do: 'ask', nodes: ['S1'], message: put('x'), times: 1 },
        { do: 'ask', nodes: ['S1'], message: put('y'), times: 1 },
      ],
      goals: [
        {
          node: 'S1',
          when: [{ field: 'commitIndex', is: 11 }],
          otherwise: 'S1 never reaches commitIndex 11',
          rule: raftRules.commitment,
        },
      ],
      checkers: ['MAJORITY', 'COMMIT-MONO', 'SMS'],
      statesMax: 100_000,
    });
  }
});
