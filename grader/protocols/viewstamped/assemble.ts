import { short } from '../../harness/kernel/short.ts';
import type { Context, NodeEvent, NodeId, NodeProgram } from '../../harness/node/node.ts';
import { withOverrides } from '../../harness/node/with-overrides.ts';
import { primaryOf } from '../pbft/assemble.ts';
import type { ClientCommand } from '../raft/messages.ts';
import { isStamped, type Received, type Stamped, type VrMessage } from './messages.ts';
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
  return {
    fresh: (...identity) => ({ ...freshReplica(...identity), machine: machine.newMachine() }),
    durable: [],
    step: (state, event, context) => {
      const ctx = vrContext(state, context, event.kind === 'message' ? event.from : undefined);
      if (event.kind === 'client') return receiveRequest(state, event.message as ClientCommand, ctx);
      const { view, status } = state;
      dispatch(state, event, ctx, viewstamped);
      if (!Array.isArray(state.log)) throw new TypeError(`state.log must be an array, but is ${short(state.log)}`);
      if (event.kind === 'start' || state.view !== view || state.status !== status) resetRole(state, ctx);
      executeCommitted(state, machine, ctx);
      return undefined;
    },
  };
}

/** A reply to a replica is an ordinary message. Its request id is negative and encodes `sender`, so it needs no state. */
export function vrContext(state: Replica, context: Context, sender?: NodeId): VrContext {
  const send: Context['send'] = (to, message) =>
    context.send(to, { ...message, crashVector: state.crashVector } as Stamped);
  const extended = Object.assign(context, {
    f: state.replicas >> 1,
    primaryOf: (view: number): NodeId => primaryOf(view, state.replicas),
    broadcast: (message: VrMessage): void => context.peers.forEach((peer) => send(peer, message)),
  });
  const request =
    sender === undefined ? context.request : -((context.request ?? 0) * state.replicas + Number(sender.slice(1)));
  const reply: Context['reply'] = (response, id = request) => {
    if (id !== undefined && id < 0) send(`S${((-id - 1) % state.replicas) + 1}`, response as VrMessage);
    else context.reply(response, id);
  };
  return withOverrides(extended, { send, request, reply });
}

function dispatch(state: Replica, event: NodeEvent, ctx: VrContext, part: VrPart): void {
  if (event.kind === 'message' && isStamped(event.message)) return receive(state, event.from, event.message, ctx, part);
  if (event.kind === 'start' && state.status === 'recovering') return part.onTimeout(state, ctx);
  if (event.kind !== 'timer') return;
  if (isActivePrimary(state, ctx.id)) {
    if (event.name === 'heartbeat') sendPrepares(state, ctx);
  } else if (event.name === 'view') {
    ctx.setTimer('view', VIEW_TIMEOUT_MS);
    part.onTimeout(state, ctx);
  }
}

/** Keeps quorums crash-consistent: no vote counts once its sender is known to have restarted. Michael et al. 2017, §4. */
function receive(
  state: Replica,
  replica: NodeId,
  { crashVector, ...message }: Stamped,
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
  handle(state, { ...message, replica }, ctx, part);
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
