import { inlineValue } from '../../harness/protocol/value-text.ts';
import { andThen } from '../../harness/node/eventually.ts';
import {
  isMessage,
  type Context,
  type Message,
  type NodeEvent,
  type NodeId,
  type NodeProgram,
} from '../../harness/node/node.ts';
import { senderOfEvent, sendRepliesAsMessages } from '../../harness/node/context-overrides.ts';
import { primaryOf } from '../pbft/assemble.ts';
import type { ClientCommand } from '../raft/messages.ts';
import { isWireMessage, type Received, type WireMessage, type VrMessage } from './messages.ts';
import {
  executeCommitted,
  isActivePrimary,
  receivePrepare,
  receivePrepareOk,
  receiveRequest,
  resetRole,
  sendPrepares,
  VIEW_TIMEOUT_MS,
} from './normal-operation.ts';
import type { VrContext, VrPart, VrParts } from './parts.ts';
import { freshReplica, type Replica } from './state.ts';

/** Builds a replica from the supplied normal operation and the elective's part. It writes nothing to disk. */
export function assembleViewstamped({ machine, viewstamped }: VrParts): NodeProgram<Replica> {
  const part = withReturnedResponse(viewstamped);
  return {
    fresh: (...identity) => ({ ...freshReplica(...identity), machine: machine.newMachine() }),
    durable: [],
    step: (state, event, context) => {
      sendRepliesAsMessages(context, senderOfEvent(event), isMessage);
      const ctx = vrContext(state, context);
      if (event.kind === 'client') return receiveRequest(state, event.message as ClientCommand, ctx);
      const result = dispatch(state, event, ctx, part);
      if (event.kind === 'start') resetRole(state, ctx);
      // Discard the handler's result so that it isn't sent as an RPC reply.
      return andThen(result, () => undefined);
    },
    // The part may also change the state after a sleep or an RPC.
    afterStep: (state, before, context) => {
      if (!Array.isArray(state.log))
        throw new TypeError(`state.log must be an array, but is ${inlineValue(state.log)}`);
      const ctx = vrContext(state, context);
      if (state.view !== before.view || state.status !== before.status) resetRole(state, ctx);
      executeCommitted(state, machine, ctx);
    },
  };
}

/** Lets `onRecovery`, the only handler of a request that has a response, answer by returning it. */
export function withReturnedResponse(part: VrPart): VrPart {
  const onRecovery = (...[state, message, ctx]: Parameters<VrPart['onRecovery']>): unknown =>
    andThen<unknown, unknown>(part.onRecovery(state, message, ctx), (result) => {
      if (isMessage(result) && result.type === 'RecoveryResponse') ctx.reply(result);
    });
  return { ...part, onRecovery };
}

/** Extends `context` in place. Every message carries its sender's crash vector. */
export function vrContext(state: Replica, context: Context): VrContext {
  const send = context.send.bind(context);
  const rpc = context.rpc.bind(context);
  const withCrashVector = (message: Message): WireMessage =>
    ({ ...message, crashVector: state.crashVector }) as WireMessage;
  return Object.assign(context, {
    f: state.replicas >> 1,
    primaryOf: (view) => primaryOf(view, state.replicas),
    send: (to, message) => send(to, withCrashVector(message)),
    rpc: (to, message, timeoutMs) => rpc(to, withCrashVector(message), timeoutMs),
    broadcast: (message) => context.peers.forEach((peer) => send(peer, withCrashVector(message))),
  } satisfies Partial<VrContext>);
}

function dispatch(state: Replica, event: NodeEvent, ctx: VrContext, part: VrPart): unknown {
  if (event.kind === 'message' && isWireMessage(event.message))
    return receive(state, event.from, event.message, ctx, part);
  if (event.kind === 'start' && state.status === 'recovering') return part.onTimeout(state, ctx);
  if (event.kind !== 'timer') return undefined;
  if (isActivePrimary(state, ctx.id)) return event.name === 'heartbeat' ? sendPrepares(state, ctx) : undefined;
  if (event.name !== 'view') return undefined;
  ctx.setTimer('view', VIEW_TIMEOUT_MS);
  return part.onTimeout(state, ctx);
}

/** Keeps quorums crash-consistent: no vote counts once its sender is known to have restarted. Michael et al. 2017, §4. */
function receive(
  state: Replica,
  replica: NodeId,
  { crashVector, ...message }: WireMessage,
  ctx: VrContext,
  part: VrPart,
): void {
  if ((crashVector[replica] ?? 0) < (state.crashVector[replica] ?? 0)) return;
  for (const peer of ctx.peers) {
    const incarnation = crashVector[peer] ?? 0;
    if (incarnation <= (state.crashVector[peer] ?? 0)) continue;
    state.crashVector = { ...state.crashVector, [peer]: incarnation };
    Reflect.deleteProperty(state.acknowledged, peer);
    part.onPeerRestarted(state, peer, ctx);
  }
  return handle(state, { ...message, replica }, ctx, part);
}

function handle(state: Replica, message: Received<VrMessage>, ctx: VrContext, part: VrPart): void {
  const { view, status, log, commitNumber } = state;
  switch (message.type) {
    case 'StartViewChange':
      return part.onStartViewChange(state, message, ctx);
    case 'DoViewChange':
      return part.onDoViewChange(state, message, ctx);
    case 'StartView':
      return part.onStartView(state, message, ctx);
    case 'Recovery':
      return part.onRecovery(state, message, ctx);
    case 'RecoveryResponse':
      return part.onRecoveryResponse(state, message, ctx);
    case 'Prepare':
      if (status === 'recovering' || message.view < view) return;
      return message.view === view && status === 'normal'
        ? receivePrepare(state, message, ctx)
        : part.onMissedView(state, message.view, ctx);
    default:
      if (message.view !== view || !isActivePrimary(state, ctx.id)) return;
      if (message.type === 'PrepareOk') receivePrepareOk(state, message, ctx);
      else ctx.send(message.replica, { type: 'StartView', view, log, commitNumber });
  }
}
