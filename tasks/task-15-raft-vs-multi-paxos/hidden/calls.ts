// The messages of both stacks, as the `sent` events of a trace.

import type { Plain, Sent, Stack } from '#tasks/task-15-raft-vs-multi-paxos';

export type Fields = Readonly<Record<string, Plain>>;

export const command = (number: number): Plain => ({
  op: 'put',
  key: 'x',
  value: [`command ${number}`],
  clientId: `client-${number}`,
  seq: 1,
});

export const sentRequest = (from: string, to: string, message: Fields, bytes = 100): Sent => ({
  kind: 'sent',
  at: 0,
  from,
  to,
  message,
  bytes,
});

export const sentReply = (request: Sent, message: Fields, bytes = 40): Sent => ({
  kind: 'sent',
  at: 0,
  from: request.to,
  to: request.from,
  message,
  request: request.message as Sent['request'] & object,
  bytes,
});

// Raft

export const requestVote = (term: number, overrides: Fields = {}): Sent =>
  sentRequest('S2', 'S3', {
    type: 'RequestVote',
    term,
    candidateId: 'S2',
    lastLogIndex: 4,
    lastLogTerm: 1,
    ...overrides,
  });

/** S1 leads term 1, and S2 the later terms. */
export function append(
  term: number,
  prevLogIndex: number,
  entries: readonly Plain[],
  to?: string,
  prevLogTerm = Math.min(1, prevLogIndex),
): Sent {
  const [leaderId, follower] = term === 1 ? ['S1', 'S2'] : ['S2', 'S3'];
  const message = { type: 'AppendEntries', term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit: 0 };
  return sentRequest(leaderId, to ?? follower, message, 100 + 50 * entries.length);
}

export const entry = (term: number, number: number): Plain => ({ term, command: command(number) });
export const snapshot = sentRequest('S1', 'S2', {
  type: 'InstallSnapshot',
  term: 1,
  leaderId: 'S1',
  lastIncludedIndex: 5,
  lastIncludedTerm: 1,
  data: { values: {} },
});

export const success = { term: 1, success: true };

// Multi-Paxos

export const ballot = (round: number, id: string): Plain => ({ round, id });
export const [n1, n2, n3] = [ballot(1, 'S1'), ballot(2, 'S2'), ballot(3, 'S2')];
export const prepare = (n: Plain, to = 'S3', overrides: Fields = {}): Sent =>
  sentRequest('S2', to, { type: 'prepare', n, fromSlot: 3, ...overrides });

export const accept = (n: Plain, slot: number, v: Plain, to = 'S3', from = 'S2'): Sent =>
  sentRequest(from, to, { type: 'accept', n, slot, v }, 150);

export const decide = (n: Plain, overrides: Fields, to = 'S3', from = 'S2'): Sent =>
  sentRequest(from, to, { type: 'decide', n, ...overrides }, 60);

export const heartbeat = (n: Plain, to = 'S3', from = 'S2'): Sent =>
  sentRequest(from, to, { type: 'heartbeat', n, knownUpTo: 1 }, 50);

export const catchUp = sentRequest('S3', 'S2', { type: 'catchUp', n: n2, fromSlot: 2 });

export const durableFieldsOf = (stack: Stack): readonly string[] =>
  stack === 'raft' ? ['currentTerm', 'votedFor', 'log'] : ['promised', 'accepted'];
