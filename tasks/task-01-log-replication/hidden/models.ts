import { put, type Explored } from '#harness/suite';

/** S1 leads term 2, and its first messages are in flight. */
const s1Leads: NonNullable<Explored['setup']> = [
  { do: 'fire', node: 'S1', timer: 'election' },
  { do: 'deliver', until: { node: 'S1', field: 'role', is: 'leader' } },
];

/** A leader and one follower, between which messages may be reordered, duplicated or lost. */
export const oneFollower: Omit<Explored, 'name' | 'may'> = {
  servers: 2,
  network: 'reordering',
  setup: s1Leads,
  checkers: ['MATCH-SOUND', 'PROGRESS', 'LAO', 'LM', 'MAJORITY', 'LC', 'SMS'],
  statesMax: 150_000,
};

/** The leader must ignore the term that a client supplies. */
export const putWithWrongTerm = { ...put('x'), term: 99 };

/** The number of heartbeats is unlimited, because solutions differ in how many messages they need. */
export const heartbeats = { do: 'fire', nodes: ['S1'], timer: 'heartbeat' } as const;
