import { pbftMessages, putOp, requestOf } from '#harness/suite';
import type { Message, Observation, System } from '#tasks/task-16-byzantine-faults';

// Observations about S1.

export const sent = (to = 'S2', message = 'a heartbeat'): Observation => ({ kind: 'sent', to, message });
export const signed = (place: string, value: string): Observation => ({ kind: 'signed', place, value });
export const missed = (to = 'S2', message = 'a heartbeat'): Observation => ({ kind: 'missed', to, message });
export const late = (to = 'S2', message = 'a heartbeat'): Observation => ({ kind: 'late', to, message });
export const restarted: Observation = { kind: 'restarted' };
export const lost = (to: string, message = 'a heartbeat'): Observation => ({ kind: 'lost', to, message });
export const arrived = (to: string, message = 'a heartbeat'): Observation => ({ kind: 'arrived', to, message });
export const garbled = (to: string, message = 'a heartbeat'): Observation => ({ kind: 'garbled', to, message });
export const unheard = (by: string): Observation => ({ kind: 'unheard', by });
export const accused = (by: string, place: string, value: string): Observation => ({
  kind: 'accused',
  by,
  place,
  value,
});

// Faulty behaviours, and systems of `n` servers.

export const doubleVoter = { do: 'double-vote' } as const;
export const silent = { do: 'silent' } as const;
export const bitFlipper = { do: 'bit-flip' } as const;

export const raft = (n: number): System => ({ protocol: 'raft', n, checksum: false });
export const paxos = (n: number): System => ({ protocol: 'paxos', n, checksum: false });
export const pbft = (n: number): System => ({ protocol: 'pbft', n, checksum: false });
export const tendermint = (n: number): System => ({ protocol: 'tendermint', n, checksum: false });
export const withChecksums = (system: System): System => ({ ...system, checksum: true });

// Messages for the Byzantine wrapper, which runs on S4.

export const append: Message & Record<string, unknown> = {
  type: 'AppendEntries',
  term: 2,
  leaderId: 'S4',
  prevLogIndex: 1,
  prevLogTerm: 1,
  entries: [{ term: 2, command: { op: 'put', key: 'x', value: 'x' } }],
  leaderCommit: 1,
};

export const requestVote: Message & Record<string, unknown> = {
  type: 'RequestVote',
  term: 3,
  candidateId: 'S2',
  lastLogIndex: 2,
  lastLogTerm: 2,
};

export const prepare: Message & Record<string, unknown> = { type: 'prepare', n: 5 };

/** The PBFT messages for two clients' conflicting requests. */
export const [putA, putB] = [
  pbftMessages(requestOf('C1', 1, putOp('x', 'a'))),
  pbftMessages(requestOf('C2', 1, putOp('x', 'b'))),
];

const peers = ['S1', 'S2', 'S3'];

/** S4's prepare and commit for `putB`, to each of its peers. */
export const votesForPutB = ['prepare', 'commit'].flatMap((type) =>
  peers.map((to) => ({ to, with: { type, digest: putB.digest, replica: 'S4' } })),
);
