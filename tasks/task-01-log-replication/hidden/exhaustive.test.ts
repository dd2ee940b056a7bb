import { explore, logOf, put, raftRules, test, type Explored } from '#harness/suite';

/** S1 leads term 2, and its first messages are in flight. */
const s1Leads: NonNullable<Explored['setup']> = [
  { do: 'fire', node: 'S1', timer: 'election' },
  { do: 'deliver', until: { node: 'S1', field: 'role', is: 'leader' } },
];

const oneFollower: Omit<Explored, 'name' | 'may'> = {
  servers: 2,
  network: 'reordering',
  setup: s1Leads,
  checkers: ['MATCH-SOUND', 'PROGRESS', 'LAO', 'LM', 'MAJORITY', 'LC', 'SMS'],
  statesMax: 150_000,
};

/** The leader must ignore the term that a client supplies. */
const putWithWrongTerm = { ...put('x'), term: 99 };

/** The number of heartbeats is unlimited, because solutions differ in how many messages they need. */
const heartbeats = { do: 'fire', nodes: ['S1'], timer: 'heartbeat' } as const;

test('updates an empty follower, regardless of message order', () =>
  explore({
    ...oneFollower,
    name: 'S1 has entry 1, S2 has nothing; one command; messages may be reordered, duplicated or lost',
    start: { S1: { currentTerm: 1, log: logOf(1) } },
    may: [{ do: 'ask', nodes: ['S1'], message: putWithWrongTerm, times: 1 }, heartbeats],
    goals: [
      {
        node: 'S1',
        when: [
          { field: 'matchIndex.S2', is: 2 },
          { field: 'commitIndex', is: 2 },
        ],
        otherwise: 'S1 never reaches a state where matchIndex[S2] and commitIndex are both 2',
        rule: raftRules.replication,
      },
    ],
  }));

test('replicates two new entries, regardless of message order', () =>
  explore({
    ...oneFollower,
    name: 'two commands; messages may be reordered, duplicated or lost',
    start: { S1: { currentTerm: 1, log: logOf(1) }, S2: { currentTerm: 1, log: logOf(1) } },
    may: [
      { do: 'ask', nodes: ['S1'], message: putWithWrongTerm, times: 1 },
      { do: 'ask', nodes: ['S1'], message: put('y'), times: 1 },
      heartbeats,
    ],
    goals: [
      {
        node: 'S1',
        when: [
          { field: 'matchIndex.S2', is: 3 },
          { field: 'commitIndex', is: 3 },
        ],
        otherwise: 'S1 never reaches a state where matchIndex[S2] and commitIndex are both 3',
        rule: raftRules.replication,
      },
    ],
  }));
