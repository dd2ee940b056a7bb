import type { NodeId } from '../../harness/node/node.ts';
import { primaryOf } from '../pbft/assemble.ts';
import type { ClientCommand, Refusal } from '../raft/messages.ts';
import type { MachinePart } from '../raft/parts.ts';
import type { PrepareOk, Received, VrPrepare } from './messages.ts';
import type { VrContext } from './parts.ts';
import type { Replica } from './state.ts';

// VR Revisited §4.1, without the client table. The primary resends whatever a backup has not acknowledged.

const HEARTBEAT_MS = 50;
export const VIEW_TIMEOUT_MS = 200;

export function isActivePrimary({ status, view, replicas }: Replica, id: NodeId): boolean {
  return status === 'normal' && primaryOf(view, replicas) === id;
}

export function receiveRequest(state: Replica, { command }: ClientCommand, ctx: VrContext): Refusal | undefined {
  if (!isActivePrimary(state, ctx.id))
    return { ok: false, error: 'not-leader', leaderId: state.status === 'normal' ? ctx.primaryOf(state.view) : null };
  state.log = [...state.log, command];
  if (ctx.request !== undefined) state.waiting[state.log.length] = ctx.request;
  sendPrepares(state, ctx);
  return undefined;
}

export function sendPrepares({ view, log, commitNumber, acknowledged }: Replica, ctx: VrContext): void {
  for (const peer of ctx.peers) {
    const after = acknowledged[peer] ?? 0;
    ctx.send(peer, { type: 'Prepare', view, after, operations: log.slice(after), commitNumber });
  }
  ctx.setTimer('heartbeat', HEARTBEAT_MS);
}

/** Handles a Prepare of the view in which this backup is operating. */
export function receivePrepare(state: Replica, { after, operations, commitNumber }: VrPrepare, ctx: VrContext): void {
  const known = state.log.length - after;
  if (known >= 0 && known < operations.length) state.log = [...state.log, ...operations.slice(known)];
  state.commitNumber = Math.max(state.commitNumber, Math.min(commitNumber, state.log.length));
  ctx.setTimer('view', VIEW_TIMEOUT_MS);
  if (operations.length > 0) acknowledge(state, ctx);
}

function acknowledge({ view, log }: Replica, ctx: VrContext): void {
  ctx.send(ctx.primaryOf(view), { type: 'PrepareOk', view, opNumber: log.length });
}

export function receivePrepareOk(state: Replica, { replica, opNumber }: Received<PrepareOk>, ctx: VrContext): void {
  state.acknowledged[replica] = Math.max(state.acknowledged[replica] ?? 0, opNumber);
  const stored = Object.values(state.acknowledged).sort((a, b) => b - a)[ctx.f - 1] ?? 0;
  state.commitNumber = Math.max(state.commitNumber, stored);
}

/** Resets timers, acknowledgements and waiting clients after a change of view or status. */
export function resetRole(state: Replica, ctx: VrContext): void {
  for (const request of Object.values(state.waiting)) ctx.reply({ ok: false, error: 'unknown' }, request);
  state.waiting = {};
  state.acknowledged = {};
  if (isActivePrimary(state, ctx.id)) {
    ctx.cancelTimer('view');
    ctx.setTimer('heartbeat', HEARTBEAT_MS);
    return;
  }
  ctx.cancelTimer('heartbeat');
  ctx.setTimer('view', VIEW_TIMEOUT_MS);
  if (state.status === 'normal' && state.log.length > 0) acknowledge(state, ctx);
}

export function executeCommitted(state: Replica, machine: MachinePart, ctx: VrContext): void {
  for (const command of state.log.slice(state.executed, state.commitNumber)) {
    const index = ++state.executed;
    const result = machine.applyCommand(state.machine, { index, command });
    ctx.apply(index, { command }, result);
    const request = state.waiting[index];
    if (request !== undefined) ctx.reply(result, request);
    Reflect.deleteProperty(state.waiting, index);
  }
}
