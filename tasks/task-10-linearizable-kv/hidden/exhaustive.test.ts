// Tries every order of events for one write and one read, while the leader may be replaced. The clients' history must
// be linearizable (LIN), and Raft's own invariants must hold: state is on disk before a reply (DUR), a term has one
// leader (ES), a leader has every committed entry (LC), and all servers apply the same entries (SMS).
// A model with the network `immediate` doesn't reorder messages: each arrives at once or is lost.
// An exploration that reaches its limit on states or runs stops there, and passes without a check of its goals.

import { explore, logOf, raftRules, staleFields, table, test } from '#harness/suite';
import { writeAtLeaderRow } from './rows.ts';

const initialState = { currentTerm: 1, log: logOf(1) };

test('stays linearizable in every order of events', async () => {
  // S1 was elected long ago. Messages may be lost, and S2 may start an election unless it has recently heard from S1.
  await explore({
    name: 'one client writes and another reads, while S2 may replace S1 as leader without S1 noticing',
    servers: 3,
    clients: 2,
    start: { S1: initialState, S2: initialState, S3: initialState, C1: { leaderId: 'S1' }, C2: { leaderId: 'S2' } },
    network: 'immediate',
    setup: [
      { do: 'fire', node: 'S1', timer: 'election' },
      { do: 'deliver' },
      { do: 'fire', node: 'S1', timer: 'heartbeat' },
      { do: 'deliver' },
    ],
    setupAgoMs: 10_000,
    may: [
      { do: 'ask', nodes: ['C1'], message: { type: 'read', key: 'x' }, times: 1 },
      { do: 'ask', nodes: ['C2'], message: { type: 'write', key: 'x', value: 1 }, times: 1 },
      { do: 'fire', nodes: ['S2'], timer: 'election', when: [{ field: 'heardAtMs', is: 0 }], times: 1 },
      { do: 'fire', nodes: ['C1', 'C2'], timer: 'after 1', times: 3 },
    ],
    checkers: ['DUR', 'ES', 'LC', 'SMS', 'LIN'],
    goals: [
      {
        node: 'S2',
        when: [{ field: 'role', is: 'leader' }],
        otherwise: 'S2 never becomes the leader',
        rule: raftRules.progress,
      },
    ],
    anyTimerBut: ['election', 'heartbeat'],
    stale: staleFields,
    statesMax: 100_000,
  });
  // A history without results is linearizable too. No goal can require a result, because a client may try any server.
  await table({ rule: raftRules.requests, rows: [writeAtLeaderRow] });
});
