// Read index: reads wait in a queue at the leader, and each probes the peers under a token of its own.
// The reply to a probe confirms its read and all reads that were queued before it.
import { nextMessageFor, RpcTimeout } from '#harness';
import type {
  ClientState,
  Command,
  Context,
  KvOperation,
  KvOutcome,
  KvReply,
  KvRequest,
  NodeId,
  Plain,
  ProposalOutcome,
  RaftState,
  ReplicationAnswer,
  StoreContext,
  WholeParts,
} from '#harness';

const NOT_LEADER = 11;
const UNKNOWN = 13;
const MISSING_KEY = 20;
const VALUE_DIFFERS = 22;
const POLL_MS = 4;
const POLLS_MAX = 200;
const POLLS_PER_PROBE = 20;
const ATTEMPTS_MAX = 12;

interface PendingRead {
  readonly token: string;
  readonly confirmers: NodeId[];
}

interface ReadQueue {
  issued: number;
  pending: PendingRead[];
}

const failure = (code: number): KvReply => ({ type: 'error', code });

function isEqual(left: unknown, right: unknown): boolean {
  if (typeof left !== 'object' || typeof right !== 'object' || left === null || right === null) return left === right;
  if (Array.isArray(left) !== Array.isArray(right)) return false;
  const fields = new Map<string, unknown>(Object.entries(right));
  return (
    Object.keys(left).length === fields.size &&
    Object.entries(left).every(([name, value]) => fields.has(name) && isEqual(value, fields.get(name)))
  );
}

export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
  if (operation.type === 'write') return { value: operation.value, result: { type: 'write_ok' } };
  if (value === undefined) return { value, result: failure(MISSING_KEY) };
  if (operation.type === 'read') return { value, result: { type: 'read_ok', value } };
  if (!isEqual(value, operation.from)) return { value, result: failure(VALUE_DIFFERS) };
  return { value: operation.to, result: { type: 'cas_ok' } };
}

function toCommand(request: KvRequest): Command {
  const common = { key: request.key, clientId: request.clientId, seq: request.seq };
  if (request.type === 'read') return { op: 'get', ...common };
  if (request.type === 'write') return { op: 'put', value: request.value, ...common };
  return { op: 'cas', expected: request.from, value: request.to, ...common };
}

function queueOf(state: RaftState): ReadQueue {
  state.own['readQueue'] ??= { issued: 0, pending: [] };
  return state.own['readQueue'] as ReadQueue;
}

async function unlessTimeout<Reply>(call: Promise<Reply>): Promise<Reply | undefined> {
  try {
    return await call;
  } catch (error) {
    if (error instanceof RpcTimeout) return undefined;
    throw error;
  }
}

async function probe(
  state: RaftState,
  peer: NodeId,
  token: string,
  ctx: StoreContext,
  parts: WholeParts,
): Promise<void> {
  const request = nextMessageFor(state, peer, ctx, parts);
  const reply = await unlessTimeout(ctx.rpc(peer, request));
  if (reply === undefined) return;
  if (reply.term === request.term && request.term === state.currentTerm) {
    const { pending } = queueOf(state);
    const position = pending.map((read) => read.token).lastIndexOf(token);
    for (const { confirmers } of pending.slice(0, position + 1)) {
      if (!confirmers.includes(peer)) confirmers.push(peer);
    }
  }
  await parts.live.onReplicated(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
}

async function serveRead(state: RaftState, request: KvRequest, ctx: StoreContext, parts: WholeParts): Promise<KvReply> {
  const term = state.currentTerm;
  const stillLeads = (): boolean => state.role === 'leader' && state.currentTerm === term;
  const refusal = (): KvReply => ({
    type: 'error',
    code: NOT_LEADER,
    leaderId: state.leaderId === ctx.id ? null : state.leaderId,
  });

  for (let polls = 0; parts.noop?.canServeRead(state, ctx) !== true; polls++) {
    if (!stillLeads() || polls === POLLS_MAX) return refusal();
    await ctx.after(POLL_MS);
  }
  const readIndex = state.commitIndex;
  const queue = queueOf(state);
  const read: PendingRead = { token: String(++queue.issued), confirmers: [ctx.id] };
  queue.pending.push(read);
  try {
    for (let polls = 0; polls < POLLS_MAX && stillLeads(); polls++) {
      const isConfirmed = 2 * read.confirmers.length > ctx.peers.length + 1;
      if (!isConfirmed && polls % POLLS_PER_PROBE === 0) {
        for (const peer of ctx.peers) {
          if (!read.confirmers.includes(peer)) void probe(state, peer, read.token, ctx, parts);
        }
      }
      if (isConfirmed && state.lastApplied >= readIndex) {
        return toReply(request, ctx.query(state, { op: 'get', key: request.key }));
      }
      await ctx.after(POLL_MS);
    }
    return refusal();
  } finally {
    queue.pending = queue.pending.filter((other) => other !== read);
  }
}

export async function onRequest(
  state: RaftState,
  request: KvRequest,
  ctx: StoreContext,
  parts: WholeParts,
): Promise<KvReply | undefined> {
  if (request.type === 'read' && state.role === 'leader') return serveRead(state, request, ctx, parts);
  await ctx.propose(request, toCommand(request));
  return undefined;
}

export function toReply(request: KvRequest, outcome: ProposalOutcome): KvReply {
  if (outcome.ok) {
    if (request.type === 'write') return { type: 'write_ok' };
    if (request.type === 'cas') return { type: 'cas_ok' };
    return outcome.value === null ? failure(MISSING_KEY) : { type: 'read_ok', value: outcome.value };
  }
  if (outcome.error === 'not-leader') {
    return { type: 'error', code: NOT_LEADER, leaderId: 'leaderId' in outcome ? outcome.leaderId : null };
  }
  if (request.type !== 'cas' || outcome.error === 'unknown' || outcome.error === 'not-ready') return failure(UNKNOWN);
  return failure(outcome.error === 'no such key' ? MISSING_KEY : VALUE_DIFFERS);
}

function nextServer(state: ClientState, ctx: Context): NodeId {
  const turn = (state.own['turn'] as number | undefined) ?? 0;
  state.own['turn'] = turn + 1;
  return ctx.peers[turn % ctx.peers.length] as NodeId;
}

export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
  const request: KvRequest = { ...operation, clientId: ctx.id, seq: ++state.seq };
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    const server = state.leaderId ?? nextServer(state, ctx);
    const reply = (await unlessTimeout(ctx.rpc(server, request, 250))) as KvReply | undefined;
    if (reply === undefined) {
      state.leaderId = null;
    } else if (reply.type !== 'error' || reply.code === MISSING_KEY || reply.code === VALUE_DIFFERS) {
      state.leaderId = server;
      return { type: 'ok', result: reply };
    } else {
      state.leaderId = reply.leaderId ?? null;
      await ctx.after(30);
    }
  }
  state.leaderId = null;
  return { type: 'info' };
}
