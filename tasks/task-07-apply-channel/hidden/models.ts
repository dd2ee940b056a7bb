import { logOf, type Explored } from '#harness/suite';
import type { AppendEntries, Index, RaftState, RequestVote } from '#tasks/task-07-apply-channel';
import { cas, entriesOf, fromClient, set } from './calls.ts';

export type AllowedAction = Explored['may'][number];

/** Lets the node's state machine finish a command at any time. */
export const machineTimers = (node: string): AllowedAction[] =>
  ['work 1', 'work 2', 'work 3'].map((timer) => ({ do: 'fire', nodes: [node], timer }));

/** The timers of the other Raft modules. Any other timer belongs to the apply channel. */
export const anyTimerBut = ['election', 'heartbeat'];

const retriedCas = fromClient('c1', 1, cas('k', 1, 2));

/** Entries 2 and 3 hold the same request from c1. */
export const logWithRetry = entriesOf([set('k', 1), retriedCas, retriedCas], 1);

/** Builds a heartbeat from the leader of term 1. */
export const heartbeatWithCommit = (leaderCommit: Index): AppendEntries => ({
  type: 'AppendEntries',
  term: 1,
  leaderId: 'S1',
  prevLogIndex: 3,
  prevLogTerm: 1,
  entries: [],
  leaderCommit,
});

export const firstPutOf = (client: string, key: string): object => ({ command: fromClient(client, 1, set(key, key)) });

/** S3 is already campaigning in term 5 when S1 wins term 4 with S2's vote. */
export const s3CampaignsInTerm5: Readonly<Record<string, Partial<RaftState>>> = {
  S1: { currentTerm: 3, log: logOf(2) },
  S2: { currentTerm: 3, log: logOf(2) },
  S3: { currentTerm: 5, votedFor: 'S3', log: logOf(3) },
};

/** S3 sends this message after it wins term 5 with S2's vote. */
export const appendFromTerm5: AppendEntries = {
  type: 'AppendEntries',
  term: 5,
  leaderId: 'S3',
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: logOf(3),
  leaderCommit: 0,
};

export const leadsTerm6 = [
  { field: 'role', is: 'leader' },
  { field: 'currentTerm', is: 6 },
] as const;

/** The candidate's log is outdated, so S1 rejects the request but still steps down. */
export const requestVoteInTerm3: RequestVote = {
  type: 'RequestVote',
  term: 3,
  candidateId: 'S3',
  lastLogIndex: 0,
  lastLogTerm: 0,
};

/** A cas that expects the value written by entry 1. */
export const casOnEntry1 = fromClient('c1', 1, cas('k1', 'term 1', 'compared'));
