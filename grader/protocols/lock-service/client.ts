import type { Context, NodeEvent, NodeId, RequestId } from '../../harness/node/node.ts';
import { isEqual } from '../../harness/kernel/plain.ts';
import type { ClientMessage } from './messages.ts';

const LEASE_MS = 400;
const RETRY_MS = 100;
/** Keeps a restarted client's sequence numbers above its earlier ones. */
const SEQS_PER_INCARNATION = 10_000;

/** Asks a client to increment the counter that `lock` protects. */
export const increment = (lock: string): { readonly increment: string } => ({ increment: lock });

export interface LockClient {
  /** The client's pending request. An increment goes through these phases in order. */
  lockPhase: 'idle' | 'acquire' | 'read' | 'renew' | 'write' | 'release';
  lock: string;
  token: number;
  value: number;
  seq: number;
  /** The presumed leader. */
  server: NodeId;
  caller: RequestId | null;
}

/** Any reply, from Raft, the lock service or the storage server. */
interface Reply {
  readonly ok?: boolean;
  readonly error?: string;
  readonly token?: number;
  readonly value?: number | null;
  readonly leaderId?: NodeId | null;
}

const nextPhase = {
  idle: 'acquire',
  acquire: 'read',
  read: 'renew',
  renew: 'write',
  write: 'release',
  release: 'idle',
} as const;

export function freshClient(incarnation = 0): LockClient {
  return {
    lockPhase: 'idle',
    lock: '',
    token: 0,
    value: 0,
    seq: incarnation * SEQS_PER_INCARNATION,
    server: 'S1',
    caller: null,
  };
}

export function stepClient(state: LockClient, event: NodeEvent, ctx: Context): void {
  if (event.kind === 'client') {
    state.lock = (event.message as ReturnType<typeof increment>).increment;
    state.caller = ctx.request ?? null;
    return advance(state, ctx);
  }
  if (state.lockPhase === 'idle') return;
  if (event.kind === 'reply' && isEqual(event.request, pendingMessage(state, ctx)))
    receive(state, event.reply ?? {}, ctx);
  if (event.kind !== 'timer') return;
  const replicas = ctx.peers.slice(0, -1);
  state.server = replicas[(replicas.indexOf(state.server) + 1) % replicas.length] ?? 'S1';
  send(state, ctx);
}

function receive(state: LockClient, { ok, error, token, value, leaderId }: Reply, ctx: Context): void {
  if (error === 'not-leader' || error === 'unknown') return redirect(state, leaderId, ctx);
  if (error === 'held') {
    // The timer will send a new request.
    state.seq++;
    return;
  }
  if (state.lockPhase === 'release') return finish(state, { ok: true, value: state.value }, ctx);
  if (!ok) return finish(state, { ok: false, error: String(error) }, ctx);
  if (state.lockPhase === 'acquire') state.token = token ?? 0;
  if (state.lockPhase === 'read') state.value = (value ?? 0) + 1;
  advance(state, ctx);
}

function redirect(state: LockClient, leaderId: Reply['leaderId'], ctx: Context): void {
  if (!leaderId || leaderId === state.server) return;
  state.server = leaderId;
  send(state, ctx);
}

function advance(state: LockClient, ctx: Context): void {
  state.lockPhase = nextPhase[state.lockPhase];
  state.seq++;
  send(state, ctx);
}

function send(state: LockClient, ctx: Context): void {
  const message = pendingMessage(state, ctx);
  ctx.send(message.type === 'LockRequest' ? state.server : (ctx.peers.at(-1) ?? ''), message);
  ctx.setTimer('retry', RETRY_MS);
}

function pendingMessage(
  { lockPhase: op, lock, token, value, seq }: LockClient,
  { id: client }: Context,
): ClientMessage {
  switch (op) {
    case 'read':
      return { type: 'StorageRead', lock, token };
    case 'write':
      return { type: 'StorageWrite', lock, token, value };
    case 'renew':
      return { type: 'LockRequest', command: { op, lock, client, seq, token, ttlMs: LEASE_MS } };
    case 'release':
      return { type: 'LockRequest', command: { op, lock, client, seq, token } };
    default:
      return { type: 'LockRequest', command: { op: 'acquire', lock, client, seq, ttlMs: LEASE_MS } };
  }
}

function finish(state: LockClient, outcome: Reply, ctx: Context): void {
  if (state.caller !== null) ctx.reply({ incremented: state.lock, ...outcome }, state.caller);
  state.lockPhase = 'idle';
  state.caller = null;
  ctx.cancelTimer('retry');
}
