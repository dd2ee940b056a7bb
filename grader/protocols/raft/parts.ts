import type { Eventually } from '../../harness/node/eventually.ts';
import type { KvOperation, KvOutcome, KvReply, KvRequest } from '../../harness/node/kv.ts';
import type { Plain } from '../../harness/node/plain.ts';
import type { Context, Milliseconds, NodeId } from '../../harness/node/node.ts';
import type { LogAccess } from './log.ts';
import type {
  Answer,
  AppendEntries,
  AppendEntriesReply,
  ClientCommand,
  InstallSnapshot,
  InstallSnapshotReply,
  RaftMessage,
  RaftReply,
  Refusal,
  RequestVote,
  RequestVoteReply,
} from './messages.ts';
import type { Command, Index, LogEntry, Machine, RaftState, Snapshot, Term } from './state.ts';

/** The context passed to Raft handlers: the node's context plus access to the log and the state machine. */
export interface RaftContext extends Context {
  readonly log: LogAccess;
  send(to: NodeId, message: RaftMessage): void;
  rpc(to: NodeId, message: RaftMessage, timeoutMs?: Milliseconds): Promise<RaftReply>;
  /**
   * Applies a command to `machine` like `applyCommand`, after a virtual delay set by the scenario. Other events are
   * handled meanwhile, and concurrent calls may complete in either order.
   */
  execute(machine: Machine, entry: { readonly index: Index; readonly command: Command }): Promise<ApplyResult>;
}

/**
 * Task 1: the leader's half of log replication. Raft §5.3, Fig. 2 (leaders). Each task implements one module, or
 * "part", of a node.
 */
export interface LeaderPart {
  /** Called once when an election is won; `role` is already `leader`. Sets nextIndex and matchIndex. */
  becomeLeader(state: RaftState, ctx: RaftContext): void;
  /**
   * Handles a client's command at the leader. Append it before you await anything, persist it, and replicate it now or
   * at the next heartbeat. From task 6 on, `LivePart` does the replication.
   */
  onClientCommand(state: RaftState, message: ClientCommand, ctx: RaftContext): Eventually<void>;
  /** Builds the next message for `peer`. The harness sends it at every heartbeat. */
  makeAppendEntries(state: RaftState, peer: NodeId, ctx: RaftContext): AppendEntries;
  /** Handles a reply, which may be late, duplicated, or for a request of an earlier term. */
  onAppendEntriesReply(
    state: RaftState,
    answer: Answer<AppendEntries, AppendEntriesReply>,
    ctx: RaftContext,
  ): Eventually<void>;
}

/** Task 2: the follower's half of log replication. Raft §5.3, Fig. 2 (AppendEntries RPC). */
export interface FollowerPart {
  /**
   * Implements receiver steps 1 to 5. Persist the term and entries before replying. Returns the reply, or undefined
   * after calling `ctx.reply`.
   */
  onAppendEntries(
    state: RaftState,
    message: AppendEntries,
    ctx: RaftContext,
  ): Eventually<AppendEntriesReply | undefined>;
}

/** A leader's knowledge of each server's replication progress. */
export interface QuorumView {
  /** The leader. */
  readonly self: NodeId;
  /** All voting servers, including the leader. */
  readonly voters: readonly NodeId[];
  /** Highest index known to be replicated on each peer; the leader is not in it. */
  readonly matchIndex: Readonly<Record<NodeId, Index>>;
  /** Last entry that is on the leader's own disk. */
  readonly lastDurableSelf: Index;
}

/** A `QuorumView` plus the data needed to commit only entries of the current term. */
export interface CommitView extends QuorumView {
  readonly commitIndex: Index;
  readonly currentTerm: Term;
  /** Returns the term of the leader's entry at an index, or undefined if there is none. */
  readonly termAt: (index: Index) => Term | undefined;
}

/** Task 3: pure functions that decide when an entry is committed. Raft §5.3, §5.4.2, Fig. 2 (leaders, last rule). */
export interface CommitmentPart {
  /** The highest index held by a majority of the voters. */
  quorumMatch(view: QuorumView): Index;
  /** Returns the leader's new commitIndex, or the current one if no further entry is committed. */
  nextCommitIndex(view: CommitView): Index;
}

/** Result of applying one command. A rejected command is a result, not an exception. */
export type ApplyResult = { readonly ok: true; readonly value: Plain } | { readonly ok: false; readonly error: string };

/** Task 4: the deterministic state machine. Raft §2, Fig. 2 (all servers). */
export interface MachinePart {
  newMachine(): Machine;
  /** Applies the command at `index`; deterministic, and never changes the command. */
  applyCommand(machine: Machine, entry: { readonly index: Index; readonly command: Command }): ApplyResult;
  /** Returns a string that is equal for machines with equal contents, regardless of their history. */
  digest(machine: Machine): string;
  /** While lastApplied < commitIndex: apply the next entry and report it by `ctx.apply`. */
  applyCommitted(state: RaftState, ctx: RaftContext): Eventually<void>;
}

/** The term and index of a log's last entry, which voters compare. */
export interface LogEnd {
  readonly lastLogTerm: Term;
  readonly lastLogIndex: Index;
}

/** Task 5: leader election and the election restriction. Raft §5.2, §5.4.1. */
export interface ElectionPart {
  isUpToDate(candidate: LogEnd, voter: LogEnd): boolean;
  /**
   * Handles a vote request. Persist the term and vote before replying. Returns the reply, or undefined after calling
   * `ctx.reply`.
   */
  onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): Eventually<RequestVoteReply | undefined>;
  /** Called on election timeout. Starts a new term, votes for this server and requests the peers' votes. */
  startElection(state: RaftState, ctx: RaftContext): Eventually<void>;
  /** Handles a vote reply. Sets `role` to `leader` once a majority has voted for this server in the current term. */
  onVoteReply(state: RaftState, answer: Answer<RequestVote, RequestVoteReply>, ctx: RaftContext): Eventually<void>;
}

/** An entry that was applied, and its result. */
export interface Applied {
  readonly index: Index;
  readonly entry: LogEntry;
  readonly result: ApplyResult;
}

/**
 * Task 6: concurrent replication and commitment. Raft §5.3, §5.5. The handlers receive the other parts, so you can
 * write a loop per peer, a quorum-counting helper, or plain reply handlers.
 */
export interface LivePart {
  /**
   * Handles a client's command at the leader: gets it appended, replicated and committed, and adds the request to
   * `state.waiting`. The request is answered once its entry is applied.
   */
  propose(state: RaftState, message: ClientCommand, ctx: RaftContext, parts: WholeParts): Eventually<void>;
  /** Sends each peer its next message. Called on election and at every heartbeat. */
  replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): Eventually<void>;
  /** Handles the reply to a message sent with `ctx.send`. */
  onReplicated(state: RaftState, answer: ReplicationAnswer, ctx: RaftContext, parts: WholeParts): Eventually<void>;
  /** Called when a disk write completes. The newly persisted entries now count towards a majority. */
  onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): Eventually<void>;
  /** Called when this server applies an entry, in any role. Replies to the request waiting for it, if any. */
  onApplied(state: RaftState, applied: Applied, ctx: RaftContext): void;
  /** Called when this server loses leadership. The commands of waiting clients may or may not take effect. */
  onSteppedDown(state: RaftState, ctx: RaftContext): void;
}

/** The reply to an AppendEntries or, from task 9 on, an InstallSnapshot. */
export type ReplicationAnswer =
  | Answer<AppendEntries, AppendEntriesReply>
  | Answer<InstallSnapshot, InstallSnapshotReply>;

/** Task 7: delivering committed entries to the state machine, and client sessions. Raft §8. */
export interface ApplyChannelPart {
  /**
   * Called when commitIndex may have advanced. Schedule the new entries and return immediately: if you return a
   * promise, a follower's reply to the leader waits for it.
   */
  onCommitAdvanced(state: RaftState, ctx: RaftContext, parts: WholeParts): Eventually<void>;
  /** Called at the leader before a client's command is proposed. Return its result if it is already known. */
  onRequest?(state: RaftState, message: ClientCommand, ctx: RaftContext): ApplyResult | undefined;
  /** Called when this server loses leadership. The commands of waiting clients may or may not take effect. */
  onSteppedDown(state: RaftState, ctx: RaftContext, parts: WholeParts): void;
  /** Handles any timer other than `election` and `heartbeat`. */
  onTimer?(state: RaftState, name: string, ctx: RaftContext, parts: WholeParts): Eventually<void>;
}

/** Task 8: the first entry of a new leader. Raft §5.4.2, §8. */
export interface NoOpPart {
  /**
   * Called after `becomeLeader`, and again for every vote that arrives while this server leads the term. Must append
   * only once per term.
   */
  onElected(state: RaftState, ctx: RaftContext): Eventually<void>;
  /** True only at a leader with a committed entry of its own term. */
  canServeRead(state: RaftState, ctx: RaftContext): boolean;
}

/** Task 9: snapshots, and the log with an offset. Raft §7, Fig. 13. */
export interface SnapshotPart {
  /** Accessors for a compacted log. The harness provides them as `ctx.log`. */
  readonly log: LogAccess;
  /** Returns a snapshot of the replicated state at lastApplied. */
  takeSnapshot(state: RaftState, ctx: RaftContext): Snapshot;
  /** Called after every event. Takes a snapshot and discards a log prefix once `snapshotThreshold` is reached. */
  compact(state: RaftState, ctx: RaftContext): Eventually<void>;
  /**
   * Sets `machine`, `sessions`, `lastApplied` and `commitIndex` from `state.snapshot`: at a restart, and after
   * installing a snapshot.
   */
  restore(state: RaftState, ctx: RaftContext): void;
  /** Builds an InstallSnapshot for `peer`, or returns undefined if AppendEntries suffices. */
  makeInstallSnapshot(state: RaftState, peer: NodeId, ctx: RaftContext): InstallSnapshot | undefined;
  /**
   * Returns the message without the entries that this log has discarded. Those are committed, so they match the
   * leader's.
   */
  trim(state: RaftState, message: AppendEntries, ctx: RaftContext): AppendEntries;
  onInstallSnapshot(state: RaftState, message: InstallSnapshot, ctx: RaftContext): Eventually<InstallSnapshotReply>;
  onInstallSnapshotReply(
    state: RaftState,
    answer: Answer<InstallSnapshot, InstallSnapshotReply>,
    ctx: RaftContext,
  ): Eventually<void>;
}

/** The outcome of a command that was proposed for a client. */
export type ProposalOutcome = ApplyResult | Refusal;

/** The context passed to task 10's server handlers. */
export interface StoreContext extends RaftContext {
  /** A server may forward a client's request to another one. */
  send(to: NodeId, message: RaftMessage | KvRequest): void;
  rpc(to: NodeId, message: RaftMessage, timeoutMs?: Milliseconds): Promise<RaftReply>;
  rpc(to: NodeId, message: KvRequest, timeoutMs?: Milliseconds): Promise<KvReply>;
  /**
   * Proposes a command for the current request through the parts of tasks 7 and 6. `toReply` converts its outcome into
   * the reply.
   */
  propose(request: KvRequest, command: Command): Eventually<void>;
  /** Returns the result that a command would have now, without changing the state machine. */
  query(state: RaftState, command: Command): ApplyResult;
}

/**
 * Task 10, server side: converts client requests into commands, and outcomes into replies. Raft §8, thesis §6.3, §6.4.
 */
export interface StorePart {
  /**
   * Handles a client's request at any server; it may be late or duplicated. Returns the reply, or undefined to reply
   * later.
   */
  onRequest(
    state: RaftState,
    request: KvRequest,
    ctx: StoreContext,
    parts: WholeParts,
  ): Eventually<KvReply | undefined> | Eventually<void>;
  /** The reply to a client's request, given the outcome of its command. */
  toReply(request: KvRequest, outcome: ProposalOutcome): KvReply;
  /**
   * Called before task 5 handles a RequestVote. Returning false denies the vote without adopting its term. Leases need
   * this, because they are valid only while no other server can be elected. Raft thesis §4.2.3, §6.4.1.
   */
  admitsVote?(state: RaftState, message: RequestVote, ctx: StoreContext): boolean;
}

/** State of one client; it does one operation at a time. */
export interface ClientState {
  /** Number of its latest operation; 0 before the first. */
  seq: number;
  /** The presumed leader. */
  leaderId: NodeId | null;
  /** Any extra state you need. Plain data only: no Promise objects or functions. */
  own: Record<string, unknown>;
}

/** Task 10, client side: retries requests and determines each operation's outcome. Raft §8, thesis §6.3. */
export interface ClientPart {
  /**
   * Performs one operation. Returns its outcome, or undefined to report it later with `ctx.reply(outcome, request)`.
   * `ctx.peers` are the servers.
   */
  perform(state: ClientState, operation: KvOperation, ctx: Context): Eventually<KvOutcome | undefined>;
  /** Handles the reply to a request sent with `ctx.send`. */
  onReply?(state: ClientState, answer: Answer<KvRequest, KvReply>, ctx: Context): Eventually<void>;
  onTimer?(state: ClientState, name: string, ctx: Context): Eventually<void>;
}

/** Task 10: the key-value store's server, client and specification. */
export interface KvPart extends StorePart, ClientPart {
  /** The sequential specification of one key. `value` is undefined if the key is missing. Herlihy & Wing 1990, §2. */
  specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply };
}

/** A node's parts. The first five make a Raft core; the others replace or extend it task by task. */
export interface RaftParts {
  readonly leader: LeaderPart;
  readonly follower: FollowerPart;
  readonly commitment: CommitmentPart;
  readonly machine: MachinePart;
  readonly election: ElectionPart;
  readonly live?: LivePart;
  readonly channel?: ApplyChannelPart;
  readonly noop?: NoOpPart;
  readonly snapshots?: SnapshotPart;
  readonly store?: KvPart;
}

/** `RaftParts` with defaults filled in for `live` and `channel`. */
export type WholeParts = RaftParts & Required<Pick<RaftParts, 'live' | 'channel'>>;
