import { logOf, type Call, type Row } from '#harness/suite';
import type { AppendEntries, Index, LogEntry, Machine, RaftState, Term } from '#tasks/task-09-snapshots';

/** The maximum number of applied entries in a log. */
export const RETAINED_MAX = 20;

/** More than `RETAINED_MAX`, so that this many commands force a snapshot. */
export const MANY_COMMANDS = 24;

/** The committed log of a cluster, and the replicated state after each of its entries. */
export interface History {
  readonly termOf: (index: Index) => Term;
  readonly entries: (from: Index, to: Index) => LogEntry[];
  readonly machineAt: (lastApplied: Index) => Machine;
  readonly sessionsAt: (lastApplied: Index) => RaftState['sessions'];
}

/** The terms of the test log: 1 up to entry 20, 2 up to entry 23, then 3. */
export const terms = (length: number): Term[] => Array.from({ length }, (_, i) => (i < 20 ? 1 : i < 23 ? 2 : 3));
export const termOf = (index: Index): Term => (index === 0 ? 0 : (terms(index).at(-1) ?? 0));
export const entries = (from: Index, to: Index): LogEntry[] => logOf(...terms(to)).slice(from - 1);

/**
 * A stand-in state machine after `lastApplied` entries. Its shape is arbitrary, because snapshots must handle any plain
 * data.
 */
export function machineAt(lastApplied: Index): Machine {
  const contents = entries(1, lastApplied).map(({ term }, i) => [`k${i + 1}`, `term ${term}`] as const);
  return { entries: new Map(contents), progress: { lastApplied }, terms: new Set(terms(lastApplied)) };
}

export const sessionsAt = (lastApplied: Index): RaftState['sessions'] =>
  lastApplied === 0
    ? {}
    : {
        c1: { seq: lastApplied, result: { ok: true, value: null } },
        c2: { seq: 1, result: { ok: false, error: 'another value' } },
      };

/** The history that all the fixed rows share. */
export const history: History = { termOf, entries, machineAt, sessionsAt };

export const sessionsInMap: History = {
  ...history,
  sessionsAt: (index) => ({ clients: new Map(Object.entries(sessionsAt(index))) }),
};

/** The state of a server that has applied `lastApplied` entries. Its log ends there, unless `length` is given. */
export function stateAfterApplying(
  lastApplied: Index,
  overrides: Partial<RaftState> & { readonly length?: number } = {},
): Partial<RaftState> {
  const { length = lastApplied, ...fields } = overrides;
  return {
    currentTerm: 3,
    log: entries(1, length),
    lastDiscardedIndex: 0,
    snapshot: null,
    commitIndex: lastApplied,
    lastApplied,
    machine: machineAt(lastApplied),
    sessions: sessionsAt(lastApplied),
    ...fields,
  };
}

export const uncompacted: Partial<RaftState> = { currentTerm: 3, log: entries(1, 24) };

export const compactedTo10: Partial<RaftState> = {
  currentTerm: 3,
  log: entries(11, 24),
  lastDiscardedIndex: 10,
  snapshot: { lastIncludedIndex: 10, lastIncludedTerm: 1, data: null },
  commitIndex: 10,
  lastApplied: 10,
};

export const compactedTo22: Partial<RaftState> = {
  ...compactedTo10,
  log: entries(23, 24),
  lastDiscardedIndex: 22,
  snapshot: { lastIncludedIndex: 22, lastIncludedTerm: 2, data: null },
  commitIndex: 22,
  lastApplied: 22,
};

export const fullyCompacted: Partial<RaftState> = { ...compactedTo22, log: [] };

/** The volatile fields, as a restart leaves them. */
export const afterRestart: Partial<RaftState> = {
  commitIndex: 0,
  lastApplied: 0,
  machine: machineAt(0),
  sessions: {},
  own: {},
  role: 'follower',
};

/** 24 of 26 entries are committed. The node's real state machine has applied none. */
export const beforeApplying: Partial<RaftState> = { currentTerm: 3, log: entries(1, 26), commitIndex: 24 };

/** Like `beforeApplying`, but each entry is a client request, so applying it updates a session. */
export const beforeRequests: Partial<RaftState> = {
  ...beforeApplying,
  log: entries(1, 26).map(({ term, command }, i) => ({ term, command: { ...command, clientId: 'c1', seq: i + 1 } })),
};

/** S1 leads. S2 needs entry 1, and S3 has 24 entries. */
export const leaderFields = {
  role: 'leader',
  leaderId: 'S1',
  nextIndex: { S2: 1, S3: 25 },
  matchIndex: { S2: 0, S3: 24 },
} as const;

/** A leader that has applied 26 entries, none of which S2 has confirmed. */
export const leaderState = (overrides: Partial<RaftState> = {}): Partial<RaftState> =>
  stateAfterApplying(26, {
    ...leaderFields,
    votedFor: 'S1',
    nextIndex: { S2: 1, S3: 27 },
    matchIndex: { S2: 0, S3: 26 },
    ...overrides,
  });

export const followerState = (fields: Partial<RaftState>): Partial<RaftState> => ({
  role: 'follower',
  leaderId: null,
  nextIndex: {},
  matchIndex: {},
  own: {},
  ...fields,
});

export const callLastIndex: Call = { call: 'log.lastIndex', args: [] };
export const callTermAt = (index: Index): Call => ({ call: 'log.termAt', args: [index] });
export const callEntriesFrom = (index: Index): Call => ({ call: 'log.entriesFrom', args: [index] });
export const callTakeSnapshot = { call: 'takeSnapshot' } as const;

/**
 * `compact` runs after every event, so a solution may take the snapshot in one call and discard entries in the next,
 * once the snapshot is on disk.
 */
export const compactTwice: Row['calls'] = [{ call: 'compact' }, { call: 'compact' }];

/** Compacts the log and builds an InstallSnapshot for S2. */
export const buildMessageCalls: Row['calls'] = [...compactTwice, { call: 'makeInstallSnapshot', with: 'S2' }];

/** Builds the leader's message with the entries after `prevLogIndex`, up to entry `to`. */
export const appendEntries = (prevLogIndex: Index, to: Index): AppendEntries => ({
  type: 'AppendEntries',
  term: 3,
  leaderId: 'S2',
  prevLogIndex,
  prevLogTerm: termOf(prevLogIndex),
  entries: entries(prevLogIndex + 1, to),
  leaderCommit: 24,
});

export const initialPut: object = { command: { op: 'put', key: 'k', value: 0, clientId: 'c1', seq: 0 } };
export const clientCas = (seq: number): object => ({
  command: { op: 'cas', key: 'k', expected: seq - 1, value: seq, clientId: 'c1', seq },
});

/** Three clients take turns; every fourth request is a retry of that client's last one. */
export function requestOfClient(count: number): object {
  const turn = count % 4 === 0 ? count - 3 : count;
  const seq = Math.floor(turn / 3) + 1;
  const session = { clientId: `c${turn % 3}`, seq };
  const key = `k${seq % 4}`;
  return {
    command:
      seq % 3 === 0
        ? { op: 'cas', key, expected: seq - 4, value: seq, ...session }
        : { op: 'put', key, value: seq, ...session },
  };
}
