import { memoizeMachineDigest } from '../raft/state-machine.ts';
import { andThen, type Eventually } from '../../harness/node/eventually.ts';
import type { Context, NodeEvent, NodeId, NodeProgram } from '../../harness/node/node.ts';
import type { Nack } from '../paxos/messages.ts';
import type { From } from '../paxos/parts.ts';
import type { Ballot } from '../paxos/state.ts';
import type { ClientCommand, Refusal } from '../raft/messages.ts';
import type { Command } from '../raft/state.ts';
import { electionTiming, resetElectionTimer } from '../../harness/node/timing.ts';
import type {
  AcceptedSlot,
  AcceptSlot,
  CatchUp,
  Heartbeat,
  Known,
  MultiPaxosMessage,
  MultiPaxosReply,
  PrepareSlots,
  PromiseSlots,
} from './messages.ts';
import type { MultiPaxosContext, MultiPaxosParts, ReplicaPart } from './parts.ts';
import { freshReplica, multiPaxosDurableFields, type ReplicaState, type Slot } from './state.ts';

/**
 * Builds a replica from the task modules in `parts`. Dispatches events to their handlers and supplies what task 14
 * leaves out: election timers, heartbeats, catch-up and client replies. The timeouts are those of Raft §5.2; Paxos only
 * requires that a single leader eventually emerges (Paxos Made Simple §2.4).
 */
export function assembleMultiPaxos(parts: MultiPaxosParts): NodeProgram<ReplicaState> {
  return {
    fresh: () => freshReplica(parts.machine.newMachine()),
    durable: multiPaxosDurableFields,
    digest: memoizeMachineDigest(parts.machine),
    step: (state, event, context) => dispatch(state, event, multiPaxosContext(state, context, parts), parts.replica),
    afterStep: (state, before, context) => handleRoleChange(state, before, multiPaxosContext(state, context, parts)),
  };
}

/** Extends `context` in place with the operations that task 14's handlers need. */
export function multiPaxosContext(
  state: ReplicaState,
  context: Context,
  { prepare, machine }: MultiPaxosParts,
): MultiPaxosContext {
  const ctx = context as MultiPaxosContext;
  const recordApply = ctx.apply.bind(ctx);
  ctx.compare = (a, b) => prepare.compareBallots(a, b);
  ctx.nextBallot = (highest) => prepare.nextBallot(highest, context.id);
  ctx.execute = (machineState, entry) => machine.applyCommand(machineState, entry);
  ctx.apply = (slot, command, result) => {
    recordApply(slot, command, result);
    replyToWaitingClients(state, command as Command, result, context);
  };
  return ctx;
}

/**
 * Replies to the clients waiting for a command. As in Raft §8, requests are matched by client id and sequence number,
 * not by slot.
 */
function replyToWaitingClients(
  state: ReplicaState,
  { clientId, seq }: Command,
  result: unknown,
  context: Context,
): void {
  const isSameRequest = ({ command }: { readonly command: Command }): boolean =>
    command.clientId === clientId && command.seq === seq;
  const matching = clientId === undefined ? [] : state.waiting.filter(isSameRequest);
  if (matching.length === 0) return;
  state.waiting = state.waiting.filter((waiting) => !isSameRequest(waiting));
  for (const { request } of matching) context.reply(result, request);
}

function dispatch(state: ReplicaState, event: NodeEvent, ctx: MultiPaxosContext, replica: ReplicaPart): unknown {
  switch (event.kind) {
    case 'start':
      return resetElectionTimer(ctx);
    case 'timer':
      return onTimer(state, event.name, ctx, replica);
    case 'message':
      return onMessage(state, event.from, event.message as MultiPaxosMessage, ctx, replica);
    case 'reply':
      return onReply(state, event as unknown as From<MultiPaxosMessage, MultiPaxosReply>, ctx, replica);
    case 'client':
      return onClient(state, event.message as ClientCommand, ctx, replica);
    case 'durable':
      return undefined;
  }
}

function onTimer(state: ReplicaState, name: string, ctx: MultiPaxosContext, replica: ReplicaPart): unknown {
  if (name === 'heartbeat') return state.role === 'leader' ? onHeartbeatTimer(state, ctx, replica) : undefined;
  if (name !== 'election' || state.role === 'leader') return undefined;
  resetElectionTimer(ctx);
  return replica.startPrepare(state, ctx);
}

function onHeartbeatTimer(state: ReplicaState, ctx: MultiPaxosContext, replica: ReplicaPart): unknown {
  broadcastHeartbeat(state, ctx);
  return replica.onHeartbeat(state, ctx);
}

function broadcastHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {
  ctx.setTimer('heartbeat', electionTiming.heartbeatMs);
  if (state.ballot === null) return;
  for (const peer of ctx.peers) ctx.send(peer, { type: 'heartbeat', n: state.ballot, knownUpTo: knownUpTo(state) });
}

/** Returns the highest slot up to which every chosen value is known. */
function knownUpTo({ chosen, lastApplied }: Pick<ReplicaState, 'chosen' | 'lastApplied'>): Slot {
  let slot = lastApplied;
  while (slot + 1 in chosen) slot++;
  return slot;
}

function onMessage(
  state: ReplicaState,
  from: NodeId,
  message: MultiPaxosMessage,
  ctx: MultiPaxosContext,
  replica: ReplicaPart,
): unknown {
  switch (message.type) {
    case 'prepare':
      return andThen(replica.onPrepare(state, message, ctx), (reply) => {
        if (isFollowingBallot(state, message.n, ctx)) resetElectionTimer(ctx);
        return reply;
      });
    case 'accept':
      return andThen(replica.onAccept(state, message, ctx), (reply) => {
        if (isFollowingBallot(state, message.n, ctx)) follow(state, from, ctx);
        return reply;
      });
    case 'decide':
      return andThen(replica.onDecide(state, message, ctx), () => undefined);
    case 'heartbeat':
      return andThen(replica.onBallot(state, message.n, ctx), () => onHeartbeat(state, from, message, ctx));
    case 'catchUp':
      return andThen(observeBallot(state, message.n, ctx, replica), () => makeCatchUpReply(state, message));
  }
}

/** Whether this server is a non-leader whose current promise is for ballot `n`. */
function isFollowingBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): boolean {
  return state.role !== 'leader' && state.promised !== null && ctx.compare(state.promised, n) === 0;
}

function follow(state: ReplicaState, leader: NodeId, ctx: MultiPaxosContext): void {
  state.leaderId = leader;
  resetElectionTimer(ctx);
}

function onHeartbeat(
  state: ReplicaState,
  from: NodeId,
  { n, knownUpTo: leaderKnownUpTo }: Heartbeat,
  ctx: MultiPaxosContext,
): Nack | undefined {
  const { promised } = state;
  if (promised !== null && ctx.compare(n, promised) < 0) return { type: 'nack', n, promised };
  if (state.role !== 'leader') follow(state, from, ctx);
  const fromSlot = knownUpTo(state) + 1;
  if (fromSlot <= leaderKnownUpTo) ctx.send(from, { type: 'catchUp', n: promised, fromSlot });
  return undefined;
}

function makeCatchUpReply(state: ReplicaState, { fromSlot }: CatchUp): Known {
  const values: { slot: Slot; v: Command }[] = [];
  for (let slot = fromSlot, v = state.chosen[slot]; v !== undefined; v = state.chosen[++slot]) values.push({ slot, v });
  return { type: 'known', n: state.promised, values };
}

function observeBallot(
  state: ReplicaState,
  n: Ballot | null,
  ctx: MultiPaxosContext,
  replica: ReplicaPart,
): Eventually<void> {
  return n === null ? undefined : replica.onBallot(state, n, ctx);
}

function onReply(
  state: ReplicaState,
  answer: From<MultiPaxosMessage, MultiPaxosReply>,
  ctx: MultiPaxosContext,
  replica: ReplicaPart,
): unknown {
  const { reply } = answer;
  // The reply comes from submitted code and may be malformed.
  switch ((reply as MultiPaxosReply | null)?.type) {
    case 'promise':
      return replica.onPromise(state, answer as From<PrepareSlots, PromiseSlots>, ctx);
    case 'accepted':
      return replica.onAccepted(state, answer as From<AcceptSlot, AcceptedSlot>, ctx);
    case 'nack':
      return replica.onBallot(state, (reply as Nack).promised, ctx);
    case 'known': {
      const { n, values } = reply as Known;
      return values.reduce<unknown>(
        (done, value) => andThen(done, () => replica.learn(state, value, ctx)),
        observeBallot(state, n, ctx, replica),
      );
    }
    default:
      return undefined;
  }
}

function onClient(
  state: ReplicaState,
  { command }: ClientCommand,
  ctx: MultiPaxosContext,
  replica: ReplicaPart,
): unknown {
  if (state.role !== 'leader') return { ok: false, error: 'not-leader', leaderId: state.leaderId } satisfies Refusal;
  if (ctx.request !== undefined) state.waiting = [...state.waiting, { command, request: ctx.request }];
  return andThen(replica.propose(state, command, ctx), () => undefined);
}

/**
 * Reacts to gaining or losing leadership. Runs after every step, because any handler or async continuation may change
 * the role.
 */
function handleRoleChange(state: ReplicaState, before: Readonly<ReplicaState>, ctx: MultiPaxosContext): void {
  const isLeading = state.role === 'leader';
  if (before.role === 'leader' && !isLeading) onSteppedDown(state, ctx);
  if (isLeading && before.role !== 'leader') {
    state.leaderId = ctx.id;
    ctx.cancelTimer('election');
    broadcastHeartbeat(state, ctx);
  }
}

/**
 * Switches to follower timers and answers pending requests with `unknown`, because their commands may still be chosen.
 */
function onSteppedDown(state: ReplicaState, ctx: MultiPaxosContext): void {
  if (state.leaderId === ctx.id) state.leaderId = null;
  ctx.cancelTimer('heartbeat');
  resetElectionTimer(ctx);
  for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' } satisfies Refusal, request);
  state.waiting = [];
}
