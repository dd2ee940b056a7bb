import { explore, logOf, put, raftRules, test, type Explored } from '#harness/suite';

const read = { read: true } as const;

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

/** S1 commits entry 3 and crashes. S2 starts an election without knowing about that commit. S3 lags behind. */
const afterLeaderCrash: Omit<Explored, 'name' | 'may' | 'statesMax'> = {
  servers: 3,
  start: {
    S1: { currentTerm: 1, log: logOf(1, 1) },
    S2: { currentTerm: 1, log: logOf(1, 1) },
    S3: { currentTerm: 1, log: logOf(1) },
  },
  network: 'reordering',
  setup: [
    { do: 'fire', node: 'S1', timer: 'election' },
    { do: 'deliver', until: { node: 'S1', field: 'commitIndex', is: 3 } },
    { do: 'crash', node: 'S1' },
    { do: 'fire', node: 'S2', timer: 'election' },
  ],
  goals: [
    {
      node: 'S2',
      when: [{ field: 'commitIndex', is: 4 }],
      otherwise: 'S2 never reaches commitIndex 4, for which it must append a no-op as entry 4',
      rule: raftRules.firstEntry,
    },
  ],
  checkers: ['NO-OP', 'DUR', 'MAJORITY', 'COMMIT-MONO', 'LM', 'LC', 'SMS', 'APPLY-ORDER', 'READ-INDEX'],
};

test('appends one no-op and serves only safe reads, regardless of message order', async () => {
  await explore({
    ...afterLeaderCrash,
    name: 'S2 and S3 start elections and get read requests; messages may be reordered, duplicated or lost',
    may: [
      { do: 'fire', nodes: ['S2', 'S3'], timer: 'heartbeat' },
      { do: 'fire', nodes: ['S3'], timer: 'election', times: 1 },
      { do: 'ask', nodes: ['S2', 'S3'], message: read },
    ],
    statesMax: 50_000,
  });
  await explore({
    ...afterLeaderCrash,
    name: 'S2 is the leader, gets a command and reads, and crashes; messages may be reordered, duplicated or lost',
    may: [
      { do: 'fire', nodes: ['S2'], timer: 'heartbeat' },
      { do: 'ask', nodes: ['S2'], message: read },
      { do: 'ask', nodes: ['S2'], message: put('x'), times: 1 },
      { do: 'crash', nodes: ['S2'], times: 1 },
      { do: 'restart', nodes: ['S2'] },
    ],
    statesMax: 50_000,
  });
});
