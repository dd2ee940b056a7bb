import { memoizeMachineDigest, createExecute } from './state-machine.ts';
import type { Mutable } from '../../base/utility-types.ts';
import { andThen } from '../../harness/node/eventually.ts';
import { isKvRequest, type KvRequest } from '../../harness/node/kv.ts';
import type { Context, NodeEvent, NodeProgram } from '../../harness/node/node.ts';
import { copyOf } from '../../harness/node/plain.ts';
import { uncompactedLog, type LogAccess } from './log.ts';
import type {
  Answer,
  AppendEntries,
  ClientCommand,
  InstallSnapshot,
  RaftMessage,
  ReadRequest,
  RequestVote,
} from './messages.ts';
import type { Applied, RaftContext, RaftParts, ReplicationAnswer, StoreContext, WholeParts } from './parts.ts';
import { PartViews } from './part-views.ts';
import { muteLeader } from './mute-leader.ts';
import { defaultApplyChannel, defaultLivePart } from './default-parts.ts';
import { freshRaftState, raftDurableFields, type Command, type RaftState } from './state.ts';
import { electionTiming, resetElectionTimer } from '../../harness/node/timing.ts';
import { isProposalOutcome, withClients } from './store.ts';

/** The maximum ratio between the speeds of two servers' clocks. A lease must allow for it (Raft thesis §6.4.1). */
export const clockDriftMax = 1.5;

/** Task 9 takes a snapshot once the log holds this many applied entries. */
export const snapshotThreshold = 5;

/**
 * Builds the program for all nodes of a cluster from its parts, the modules that tasks 1 to 10 implement. The cluster
 * has client nodes only if task 10's module is present.
 */
export function assembleRaftCluster(parts: RaftParts): NodeProgram<object> {
  return parts.store
    ? withClients(assembleRaftServer(parts), parts.store)
    : (assembleRaftServer(parts) as NodeProgram<object>);
}

/** Builds a Raft server that dispatches events to the parts' handlers. */
function assembleRaftServer(supplied: RaftParts): NodeProgram<RaftState> {
  const { parts, fresh, contextOf } = resolveRaftParts(supplied);
  return {
    fresh,
    durable: raftDurableFields,
    digest: memoizeMachineDigest(parts.machine),
    step: (state, event, context) => dispatch(state, event, contextOf(state, context), parts),
    afterStep: (state, before, context) => finishStep(state, before, contextOf(state, context), parts),
  };
}

/** State of a server that has never run. */
function freshStateOf({ machine, store }: RaftParts): RaftState {
  return { ...freshRaftState(), machine: machine.newMachine(), ...(store && { requests: new Map() }) };
}

interface ResolvedParts {
  /** The parts, with defaults for a missing `live` (task 6, replication) or `channel` (task 7, applying entries). */
  readonly parts: WholeParts;
  readonly fresh: () => RaftState;
  /** Extends a node's context in place with access to the log and the state machine. */
  readonly contextOf: (state: RaftState, context: Context) => RaftContext;
}

export function resolveRaftParts(supplied: RaftParts): ResolvedParts {
  const leader = supplied.live ? muteLeader(supplied.leader) : supplied.leader;
  const parts: WholeParts = {
    ...supplied,
    leader,
    live: supplied.live ?? defaultLivePart,
    channel: supplied.channel ?? defaultApplyChannel,
  };
  if (!supplied.snapshots)
    return {
      parts,
      fresh: () => freshStateOf(parts),
      contextOf: createContextFactory(supplied, parts, uncompactedLog),
    };
  // Hide log compaction from the modules that were written without it in mind.
  const views = new PartViews(supplied.snapshots.log);
  const wrappedParts = views.wrapParts(parts);
  const contextOf = createContextFactory(supplied, wrappedParts, views.log);
  return {
    parts: wrappedParts,
    fresh: () => views.createAttachedCopy(freshStateOf(wrappedParts)),
    contextOf: (state, context) => {
      views.attach(state);
      return contextOf(state, context);
    },
  };
}

function createContextFactory(
  supplied: RaftParts,
  parts: WholeParts,
  log: LogAccess,
): (state: RaftState, context: Context) => RaftContext {
  return (state, context) => {
    // Hot path: assigning each member is several times faster than `Object.assign`.
    const ctx = context as Mutable<RaftContext>;
    ctx.log = log;
    ctx.execute = createExecute(context, parts);
    // Without task 7's apply channel, task 6's module replies to clients, so it must be notified of each applied entry.
    if (!supplied.channel) notifyOnApply(state, ctx, parts);
    if (supplied.store) addStoreContext(state, ctx, parts);
    return ctx;
  };
}

export function notifyOnApply(state: RaftState, ctx: RaftContext, { live }: WholeParts): void {
  const recordApply = ctx.apply.bind(ctx);
  ctx.apply = (index, entry, result) => {
    recordApply(index, entry, result);
    live.onApplied(state, { index, entry, result } as Applied, ctx);
  };
}

/**
 * Adds task 10's `propose` and `query` to the context, and passes the replies of tasks 6 and 7 through its `toReply`.
 */
function addStoreContext(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  const requests = (state.requests ??= new Map());
  const sendReply = ctx.reply.bind(ctx);
  ctx.reply = (response, request = ctx.request) => {
    const kvRequest = request === undefined ? undefined : requests.get(request);
    if (request === undefined || kvRequest === undefined) return sendReply(response, request);
    requests.delete(request);
    sendReply(isProposalOutcome(response) ? parts.store?.toReply(kvRequest, response) : response, request);
  };
  const storeContext = ctx as Mutable<StoreContext>;
  storeContext.propose = (kvRequest: KvRequest, command: Command) => {
    if (ctx.request !== undefined) requests.set(ctx.request, kvRequest);
    return andThen(propose(state, { command }, ctx, parts), (outcome) => {
      if (outcome !== undefined) ctx.reply(outcome);
    });
  };
  storeContext.query = (current: RaftState, command: Command) =>
    parts.machine.applyCommand(copyOf(current.machine), { index: current.lastApplied + 1, command });
}

/** Passes an event to the part that handles it. */
export function dispatch(state: RaftState, event: NodeEvent, ctx: RaftContext, parts: WholeParts): unknown {
  switch (event.kind) {
    case 'start':
      return onStart(state, ctx, parts);
    case 'timer':
      return onTimer(state, event.name, ctx, parts);
    case 'message':
      return onMessage(state, event.message as RaftMessage | KvRequest, ctx, parts);
    case 'reply':
      return onReply(state, event as unknown as Answer<RaftMessage, never>, ctx, parts);
    case 'client':
      return onClient(state, event.message as ClientCommand | ReadRequest, ctx, parts);
    case 'durable':
      return parts.live.onDurable(state, ctx, parts);
  }
}

/** Handles a start or restart. Entries covered by a snapshot on disk count as applied. Raft §7. */
function onStart(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  if (state.snapshot !== null) parts.snapshots?.restore(state, ctx);
  state.heardAtMs = ctx.now();
  resetElectionTimer(ctx);
}

function onTimer(state: RaftState, name: string, ctx: RaftContext, parts: WholeParts): unknown {
  if (name === 'heartbeat') {
    if (state.role !== 'leader') return undefined;
    ctx.setTimer('heartbeat', electionTiming.heartbeatMs);
    return parts.live.replicate(state, ctx, parts);
  }
  if (name !== 'election') return parts.channel.onTimer?.(state, name, ctx, parts);
  if (state.role === 'leader') return undefined;
  resetElectionTimer(ctx);
  return parts.election.startElection(state, ctx);
}

function onMessage(state: RaftState, message: RaftMessage | KvRequest, ctx: RaftContext, parts: WholeParts): unknown {
  if (isKvRequest(message)) return parts.store?.onRequest(state, message, ctx as StoreContext, parts);
  switch (message.type) {
    case 'RequestVote':
      if (parts.store?.admitsVote?.(state, message, ctx as StoreContext) === false)
        return { term: state.currentTerm, voteGranted: false };
      return parts.election.onRequestVote(state, message, ctx);
    case 'AppendEntries':
      return andThen(
        parts.follower.onAppendEntries(state, parts.snapshots?.trim(state, message, ctx) ?? message, ctx),
        (reply) => {
          recordLeaderContact(state, message, ctx);
          return andThen(parts.channel.onCommitAdvanced(state, ctx, parts), () => reply);
        },
      );
    case 'InstallSnapshot':
      return andThen(parts.snapshots?.onInstallSnapshot(state, message, ctx), (reply) => {
        recordLeaderContact(state, message, ctx);
        return andThen(parts.channel.onCommitAdvanced(state, ctx, parts), () => reply);
      });
  }
}

/** Resets the election timer, but only for a message from the current term's leader. Raft §5.2. */
function recordLeaderContact(state: RaftState, message: AppendEntries | InstallSnapshot, ctx: RaftContext): void {
  if (message.term !== state.currentTerm || state.role === 'leader') return;
  state.leaderId = message.leaderId;
  state.heardAtMs = ctx.now();
  resetElectionTimer(ctx);
}

function onReply(state: RaftState, answer: Answer<RaftMessage, never>, ctx: RaftContext, parts: WholeParts): unknown {
  if (answer.request.type !== 'RequestVote')
    return parts.live.onReplicated(state, answer as ReplicationAnswer, ctx, parts);
  const leaderTermBefore = state.role === 'leader' ? state.currentTerm : 0;
  return andThen(parts.election.onVoteReply(state, answer as Answer<RequestVote, never>, ctx), () =>
    // Call `onElected` again for each late vote, as task 8's contract specifies.
    state.role === 'leader' && leaderTermBefore === state.currentTerm ? parts.noop?.onElected(state, ctx) : undefined,
  );
}

function onClient(
  state: RaftState,
  message: ClientCommand | ReadRequest,
  ctx: RaftContext,
  parts: WholeParts,
): unknown {
  if ('read' in message && state.role === 'leader') return readIndex(state, ctx, parts);
  return propose(state, message as ClientCommand, ctx, parts);
}

/** Returns the reply if it is known immediately; otherwise the reply is sent once the entry is applied. */
function propose(state: RaftState, message: ClientCommand, ctx: RaftContext, parts: WholeParts): unknown {
  if (state.role !== 'leader') return { ok: false, error: 'not-leader', leaderId: state.leaderId };
  return parts.channel.onRequest?.(state, message, ctx) ?? parts.live.propose(state, message, ctx, parts);
}

/**
 * The first step of a read that bypasses the log: returns the commit index that the read must observe. Raft thesis
 * §6.4.
 */
function readIndex(state: RaftState, ctx: RaftContext, { noop }: WholeParts): unknown {
  return noop?.canServeRead(state, ctx)
    ? { ok: true, readIndex: state.commitIndex }
    : { ok: false, error: 'not-ready' };
}

/**
 * Reacts to gaining or losing leadership, then compacts the log. Runs after every step, because any handler or async
 * continuation may change the state.
 */
export function finishStep(
  state: RaftState,
  before: Readonly<RaftState>,
  ctx: RaftContext,
  parts: WholeParts,
): unknown {
  const wasLeader = before.role === 'leader';
  if (wasLeader && state.role !== 'leader') onSteppedDown(state, ctx, parts);
  const hasWon = state.role === 'leader' && !(wasLeader && before.currentTerm === state.currentTerm);
  return andThen(hasWon ? onElectionWon(state, ctx, parts) : undefined, () => parts.snapshots?.compact(state, ctx));
}

/** Replaces the heartbeat timer with an election timer and notifies the apply channel. */
function onSteppedDown(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  if (state.leaderId === ctx.id) state.leaderId = null;
  ctx.cancelTimer('heartbeat');
  resetElectionTimer(ctx);
  parts.channel.onSteppedDown(state, ctx, parts);
}

/** Initializes a newly elected leader and starts replication. */
function onElectionWon(state: RaftState, ctx: RaftContext, parts: WholeParts): unknown {
  state.leaderId = ctx.id;
  ctx.cancelTimer('election');
  ctx.setTimer('heartbeat', electionTiming.heartbeatMs);
  parts.leader.becomeLeader(state, ctx);
  const term = state.currentTerm;
  return andThen(parts.noop?.onElected(state, ctx), () =>
    // The server may have been deposed while an async `onElected` was waiting.
    state.role === 'leader' && state.currentTerm === term ? parts.live.replicate(state, ctx, parts) : undefined,
  );
}
