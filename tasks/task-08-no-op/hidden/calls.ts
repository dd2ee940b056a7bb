import { logOf } from '#harness/suite';
import type { LogEntry, RaftState, Term } from '#tasks/task-08-no-op';

export type Log = readonly LogEntry[];

export const noopOf = (term: Term): LogEntry => ({ term, command: { op: 'noop' } });

/** A log of `length` entries of term 2. */
export const logOfLength = (length: number): Log => logOf(...Array<Term>(length).fill(2));

/** The state of S1 just after winning `currentTerm` in a five-server cluster. */
export function newLeaderState(currentTerm: Term, log: Log, overrides: Partial<RaftState> = {}): Partial<RaftState> {
  const peers = ['S2', 'S3', 'S4', 'S5'];
  return {
    role: 'leader',
    leaderId: 'S1',
    currentTerm,
    votedFor: 'S1',
    votesGranted: ['S1', 'S2', 'S3'],
    log: [...log],
    nextIndex: Object.fromEntries(peers.map((peer) => [peer, log.length + 1])),
    matchIndex: Object.fromEntries(peers.map((peer) => [peer, 0])),
    ...overrides,
  };
}

export const callOnElected = { call: 'onElected' } as const;

/** A dummy call, which changes the state and lets a waiting `onElected` continue. */
export const stepDown = {
  call: 'parts.machine.newMachine',
  sets: { role: 'follower', leaderId: 'S2', currentTerm: 4, votedFor: null },
} as const;

export const readRequest = { read: true } as const;
