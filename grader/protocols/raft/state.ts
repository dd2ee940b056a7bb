import type { KvRequest } from '../../harness/node/kv.ts';
import type { Plain } from '../../harness/node/plain.ts';
import type { Milliseconds, NodeId, RequestId } from '../../harness/node/node.ts';

/** Election term, counting up from 0 (no term yet). Raft §5.1. */
export type Term = number;

/** A position in the log, from 1. An empty log has last index 0 and last term 0. */
export type Index = number;

/** An operation of the state machine; `noop` does nothing. */
export type Operation =
  | { readonly op: 'put'; readonly key: string; readonly value: Plain }
  | { readonly op: 'get'; readonly key: string }
  | { readonly op: 'delete'; readonly key: string }
  | { readonly op: 'cas'; readonly key: string; readonly expected: Plain; readonly value: Plain }
  | { readonly op: 'noop' };

/**
 * An operation and, from task 7 on, the client's id and an increasing sequence number. A retry reuses its sequence
 * number. Raft §8.
 */
export type Command = Operation & { readonly clientId?: string; readonly seq?: number };

/** One entry of the log: the term in which a leader received it, and its command. Raft §5.3. */
export interface LogEntry {
  readonly term: Term;
  readonly command: Command;
}

export type Role = 'follower' | 'candidate' | 'leader';

/** The state machine's data. Task 4 defines its shape. */
export type Machine = Readonly<Record<string, Plain>> | { [key: string]: Plain };

/** A snapshot of everything applied through `lastIncludedIndex`. Raft §7. */
export interface Snapshot {
  readonly lastIncludedIndex: Index;
  readonly lastIncludedTerm: Term;
  /** The state machine and the client sessions at that index, in any form: only task 9's module reads it. */
  readonly data: Plain;
}

/** A client's request that this server has appended to its log and has not answered yet. */
export interface Waiter {
  /** The entry's index and term. The term is needed because another entry may replace it at that index. */
  readonly index: Index;
  readonly term: Term;
  /** Pass this to `ctx.reply(response, request)`. */
  readonly request: RequestId;
}

/** The state of a server, with the names of Raft Fig. 2. */
export interface RaftState {
  // Persistent: on disk as of the last finished persist().

  /** Latest term this server has seen. */
  currentTerm: Term;
  /** The candidate that got this server's vote in `currentTerm`, or null. */
  votedFor: NodeId | null;
  /** The log entries. `log[0]` is entry 1 until task 9 discards a prefix; `ctx.log` works in both cases. */
  log: LogEntry[];
  /** Index of the last entry discarded from the front of `log`; 0 until task 9. */
  lastDiscardedIndex: Index;
  /** The snapshot that replaces the discarded prefix; null until task 9. */
  snapshot: Snapshot | null;

  // Volatile: lost in a crash.

  role: Role;
  /** The leader of `currentTerm`, if known. */
  leaderId: NodeId | null;
  /** Highest entry known to be committed. */
  commitIndex: Index;
  /** Highest entry applied to the state machine. */
  lastApplied: Index;
  /** The state machine; rebuilt from the log or the snapshot after a crash. */
  machine: Machine;
  /** Client sessions, part of the replicated state. Task 7 defines their shape. Raft §8. */
  sessions: Record<string, unknown>;
  /** The local time of the last message from a current leader, or of this server's start if there was none. */
  heardAtMs: Milliseconds;

  // Volatile at a candidate.

  /** Servers that granted their vote in `currentTerm`, this one included. */
  votesGranted: NodeId[];

  // Volatile at a leader; reinitialized after each election.

  /** For each peer, the index of the next entry to send to it. */
  nextIndex: Record<NodeId, Index>;
  /** For each peer, the highest index known to be replicated on it. */
  matchIndex: Record<NodeId, Index>;
  /** From task 6 on: client requests that have been proposed and not yet answered. */
  waiting: Waiter[];

  /** From task 10 on: the original key-value request of each proposed command, until it is answered. */
  requests?: Map<RequestId, KvRequest>;

  /** Any extra state you need; lost in a crash. Plain data only: no Promise objects or functions. */
  own: Record<string, unknown>;
}

/**
 * The fields that `persist` writes. The state machine is not among them: it is rebuilt from the snapshot and the log.
 */
export const raftDurableFields = ['currentTerm', 'votedFor', 'log', 'lastDiscardedIndex', 'snapshot'] as const;

export function freshRaftState(): RaftState {
  return {
    currentTerm: 0,
    votedFor: null,
    log: [],
    lastDiscardedIndex: 0,
    snapshot: null,
    role: 'follower',
    leaderId: null,
    commitIndex: 0,
    lastApplied: 0,
    machine: {},
    sessions: {},
    heardAtMs: 0,
    votesGranted: [],
    nextIndex: {},
    matchIndex: {},
    waiting: [],
    own: {},
  };
}
