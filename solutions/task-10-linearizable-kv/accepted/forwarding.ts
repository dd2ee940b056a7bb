// A follower forwards each request to the leader. The client keeps using one server as long as it gets results from it.

import {
  RpcTimeout,
  type ClientState,
  type Command,
  type Context,
  type KvOperation,
  type KvOutcome,
  type KvReply,
  type KvRequest,
  type NodeId,
  type Plain,
  type ProposalOutcome,
  type RaftState,
  type StoreContext,
  type WholeParts,
} from '#harness';

const NOT_LEADER = 11;
const OUTCOME_UNKNOWN = 13;
const KEY_MISSING = 20;
const VALUE_DIFFERS = 22;

/** How long a server waits for the leader's reply to a forwarded request. */
const FORWARD_TIMEOUT_MS = 300;

/** A request is forwarded at most once. */
type Forwarded = KvRequest & { readonly isForwarded?: true };

export async function onRequest(
  state: RaftState,
  request: Forwarded,
  ctx: StoreContext,
  _parts: WholeParts,
): Promise<KvReply | undefined> {
  const { leaderId } = state;
  if (state.role !== 'leader' && leaderId !== null && leaderId !== ctx.id && request.isForwarded !== true)
    return forward(request, leaderId, ctx);
  await ctx.propose(request, commandOf(request));
  return undefined;
}

/**
 * Returns the leader's result, or else an indefinite error. The network may duplicate a forwarded request, so the
 * leader may reject one copy and execute the other.
 */
async function forward(request: KvRequest, leaderId: NodeId, ctx: StoreContext): Promise<KvReply> {
  const forwarded: Forwarded = { ...request, isForwarded: true };
  const reply = await replyOrTimeout(ctx.rpc(leaderId, forwarded, FORWARD_TIMEOUT_MS));
  return reply !== undefined && wasExecuted(reply)
    ? reply
    : { type: 'error', code: 0, text: `${leaderId} was asked and gave no result` };
}

async function replyOrTimeout(reply: Promise<unknown>): Promise<KvReply | undefined> {
  try {
    return (await reply) as KvReply;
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
      // The state machine returned an error: a cas didn't match, or the request was stale.
      return { type: 'error', code: request.type === 'cas' ? VALUE_DIFFERS : OUTCOME_UNKNOWN, text: outcome.error };
  }
}

function successReply({ type }: KvRequest, value: Plain): KvReply {
  if (type !== 'read') return { type: `${type}_ok` };
  return value === null ? { type: 'error', code: KEY_MISSING, text: 'no such key' } : { type: 'read_ok', value };
}

const ATTEMPT_TIMEOUT_MS = 500;
const RETRY_PAUSE_MS = 25;
const MAX_ATTEMPTS = 10;

export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
  const request: KvRequest = { ...operation, clientId: ctx.id, seq: ++state.seq };
  let mayTakeEffect = false;
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const peerCounter = (state.own['place'] as number | undefined) ?? 0;
    const reply = await replyOrTimeout(
      ctx.rpc(ctx.peers[peerCounter % ctx.peers.length] as NodeId, request, ATTEMPT_TIMEOUT_MS),
    );
    if (reply !== undefined && wasExecuted(reply)) return { type: 'ok', result: reply };
    const isRejected = reply?.type === 'error' && reply.code === NOT_LEADER;
    mayTakeEffect ||= !isRejected;
    state.own['place'] = peerCounter + 1;
    await ctx.after(RETRY_PAUSE_MS);
  }
  return mayTakeEffect ? { type: 'info' } : { type: 'fail', code: NOT_LEADER };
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
      if (!isDeepEqual(value, operation.from)) return { value, result: { type: 'error', code: VALUE_DIFFERS } };
      return { value: operation.to, result: { type: 'cas_ok' } };
  }
}

/** Whether two JSON values are equal. The order of an object's fields doesn't matter. */
function isDeepEqual(a: Plain, b: Plain): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
  const [aFields, bFields] = [a, b] as unknown as readonly [
    Readonly<Record<string, Plain>>,
    Readonly<Record<string, Plain>>,
  ];
  const names = Object.keys(aFields);
  if (Array.isArray(a) !== Array.isArray(b) || names.length !== Object.keys(bFields).length) return false;
  return names.every((name) => Object.hasOwn(bFields, name) && isDeepEqual(aFields[name], bFields[name]));
}
