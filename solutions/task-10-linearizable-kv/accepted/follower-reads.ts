// Every server serves reads. A follower asks the leader for a read index, and answers from its own state machine once it
// has applied that entry (thesis §6.4).

import {
  isEqual,
  nextMessageFor,
  RpcTimeout,
  type ClientState,
  type Command,
  type Context,
  type Index,
  type KvError,
  type KvOperation,
  type KvOutcome,
  type KvReply,
  type KvRequest,
  type NodeId,
  type Plain,
  type ProposalOutcome,
  type RaftState,
  type ReplicationAnswer,
  type StoreContext,
  type WholeParts,
} from '#harness';

const NOT_LEADER = 11;
const OUTCOME_UNKNOWN = 13;
const KEY_MISSING = 20;
const VALUE_DIFFERS = 22;

/** How long a server waits for a peer's reply, or for its state machine. */
const PATIENCE_MS = 100;
const POLL_MS = 5;

/** The leader answers a follower's `wantsIndex` with a `read_ok` whose value is the read index. */
type Request = KvRequest & { readonly wantsIndex?: true };

export async function onRequest(
  state: RaftState,
  request: Request,
  ctx: StoreContext,
  parts: WholeParts,
): Promise<KvReply | undefined> {
  if (request.wantsIndex) {
    const value = await confirmedIndex(state, ctx, parts);
    return value === undefined ? { type: 'error', code: NOT_LEADER } : { type: 'read_ok', value };
  }
  if (request.type === 'read') {
    const index = await (state.role === 'leader' ? confirmedIndex(state, ctx, parts) : askLeader(state, request, ctx));
    if (index !== undefined && (await applies(state, index, ctx)))
      return toReply(request, ctx.query(state, { op: 'get', key: request.key }));
  }
  await ctx.propose(request, commandOf(request));
  return undefined;
}

async function askLeader(state: RaftState, request: KvRequest, ctx: StoreContext): Promise<Index | undefined> {
  if (state.leaderId === null) return undefined;
  const question: Request = { ...request, wantsIndex: true };
  const reply = await replyOrTimeout(ctx.rpc(state.leaderId, question, PATIENCE_MS));
  return reply?.type === 'read_ok' ? (reply.value as Index) : undefined;
}

/** Returns the current commitIndex, if this server leads and a majority then confirms that. */
async function confirmedIndex(state: RaftState, ctx: StoreContext, parts: WholeParts): Promise<Index | undefined> {
  if (parts.noop?.canServeRead(state, ctx) !== true) return undefined;
  const index = state.commitIndex;
  return (await confirmLeadership(state, ctx, parts)) ? index : undefined;
}

function confirmLeadership(state: RaftState, ctx: StoreContext, parts: WholeParts): Promise<boolean> {
  const term = state.currentTerm;
  let missing = Math.floor((ctx.peers.length + 1) / 2);
  return new Promise((resolve) => {
    if (missing === 0) resolve(true);
    const confirmations = ctx.peers.map(async (from) => {
      const request = nextMessageFor(state, from, ctx, parts);
      const reply = await replyOrTimeout(ctx.rpc(from, request, PATIENCE_MS));
      if (reply === undefined) return;
      if (reply.term === term && --missing === 0) resolve(true);
      await parts.live.onReplicated(state, { from, request, reply } as ReplicationAnswer, ctx, parts);
    });
    void Promise.all(confirmations).then(() => resolve(false));
  });
}

/** Resolves to whether this server applies the entry in time. */
async function applies(state: RaftState, index: Index, ctx: StoreContext): Promise<boolean> {
  for (let ms = 0; ms < PATIENCE_MS && state.lastApplied < index; ms += POLL_MS) await ctx.after(POLL_MS);
  return state.lastApplied >= index;
}

async function replyOrTimeout<Reply>(reply: Promise<Reply>): Promise<Reply | undefined> {
  try {
    return await reply;
  } catch (error) {
    if (error instanceof RpcTimeout) return undefined;
    throw error;
  }
}

function commandOf(request: KvRequest): Command {
  const { key, clientId, seq } = request;
  switch (request.type) {
    case 'read':
      return { op: 'get', key, clientId, seq };
    case 'write':
      return { op: 'put', key, value: request.value, clientId, seq };
    case 'cas':
      return { op: 'cas', key, expected: request.from, value: request.to, clientId, seq };
  }
}

export function toReply(request: KvRequest, outcome: ProposalOutcome): KvReply {
  if (outcome.ok) return successReply(request, outcome.value);
  switch (outcome.error) {
    case 'not-leader':
      return {
        type: 'error',
        code: NOT_LEADER,
        text: 'another server leads',
        ...('leaderId' in outcome && { leaderId: outcome.leaderId }),
      };
    case 'unknown':
      return { type: 'error', code: OUTCOME_UNKNOWN, text: 'leadership was lost while the command was in the log' };
    default:
      if (request.type !== 'cas') return { type: 'error', code: OUTCOME_UNKNOWN, text: outcome.error };
      return {
        type: 'error',
        code: outcome.error === 'no such key' ? KEY_MISSING : VALUE_DIFFERS,
        text: outcome.error,
      };
  }
}

function successReply({ type }: KvRequest, value: Plain): KvReply {
  if (type !== 'read') return { type: `${type}_ok` };
  return value === null ? { type: 'error', code: KEY_MISSING, text: 'no such key' } : { type: 'read_ok', value };
}

const ATTEMPT_TIMEOUT_MS = 250;
const RETRY_PAUSE_MS = 30;
const MAX_ATTEMPTS = 12;

export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
  const request: KvRequest = { ...operation, clientId: ctx.id, seq: ++state.seq };
  let mayTakeEffect = false;
  let peerCounter = state.seq;
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const server = state.leaderId ?? (ctx.peers[peerCounter++ % ctx.peers.length] as NodeId);
    const reply = await sendAttempt(server, request, ctx);
    if (reply && wasExecuted(reply)) {
      state.leaderId = server;
      return { type: 'ok', result: reply };
    }
    const error = reply as KvError | undefined;
    if (error?.code !== NOT_LEADER) mayTakeEffect = true;
    state.leaderId = error?.leaderId ?? null;
    if (error) await ctx.after(RETRY_PAUSE_MS);
  }
  return mayTakeEffect ? { type: 'info' } : { type: 'fail', code: NOT_LEADER };
}

async function sendAttempt(server: NodeId, request: KvRequest, ctx: Context): Promise<KvReply | undefined> {
  try {
    return (await ctx.rpc(server, request, ATTEMPT_TIMEOUT_MS)) as KvReply;
  } catch (error) {
    if (error instanceof RpcTimeout) return undefined;
    throw error;
  }
}

function wasExecuted(reply: KvReply): boolean {
  return reply.type !== 'error' || reply.code === KEY_MISSING || reply.code === VALUE_DIFFERS;
}

export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
  switch (operation.type) {
    case 'read':
      return { value, result: value === undefined ? { type: 'error', code: KEY_MISSING } : { type: 'read_ok', value } };
    case 'write':
      return { value: operation.value, result: { type: 'write_ok' } };
    case 'cas':
      if (value === undefined) return { value, result: { type: 'error', code: KEY_MISSING } };
      if (!isEqual(value, operation.from)) return { value, result: { type: 'error', code: VALUE_DIFFERS } };
      return { value: operation.to, result: { type: 'cas_ok' } };
  }
}
