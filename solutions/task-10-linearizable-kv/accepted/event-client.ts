// The client uses ctx.send and timers instead of await. It keeps the pending operation in state.own.

import {
  type Answer,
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
  type RequestId,
  type StoreContext,
  type WholeParts,
} from '#harness';

const NOT_LEADER = 11;
const OUTCOME_UNKNOWN = 13;
const KEY_MISSING = 20;
const VALUE_DIFFERS = 22;

export async function onRequest(
  _state: RaftState,
  request: KvRequest,
  ctx: StoreContext,
  _parts: WholeParts,
): Promise<undefined> {
  await ctx.propose(request, commandOf(request));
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

const ATTEMPT_TIMEOUT_MS = 200;
const RETRY_PAUSE_MS = 20;
const MAX_ATTEMPTS = 15;

/** Attempts are numbered, because a reply may arrive twice or after the next attempt has started. */
type Attempt = KvRequest & { readonly attempt: number };

interface PendingOperation {
  readonly request: KvRequest;
  readonly caller: RequestId;
  attempt: number;
  mayTakeEffect: boolean;
}

export function perform(state: ClientState, operation: KvOperation, ctx: Context): undefined {
  const request: KvRequest = { ...operation, clientId: ctx.id, seq: ++state.seq };
  state.own['underWay'] = {
    request,
    caller: ctx.request as RequestId,
    attempt: 0,
    mayTakeEffect: false,
  } satisfies PendingOperation;
  startNextAttempt(state, ctx);
}

function startNextAttempt(state: ClientState, ctx: Context): void {
  const pending = state.own['underWay'] as PendingOperation;
  if (pending.attempt === MAX_ATTEMPTS)
    return finish(state, pending.mayTakeEffect ? { type: 'info' } : { type: 'fail', code: NOT_LEADER }, ctx);
  const server = state.leaderId ?? (ctx.peers[Math.floor(ctx.random() * ctx.peers.length)] as NodeId);
  const attempt: Attempt = { ...pending.request, attempt: ++pending.attempt };
  ctx.send(server, attempt);
  ctx.setTimer('attempt', ATTEMPT_TIMEOUT_MS);
}

export function onReply(state: ClientState, { from, request, reply }: Answer<KvRequest, KvReply>, ctx: Context): void {
  const pending = state.own['underWay'] as PendingOperation | null;
  if (!pending || request.seq !== pending.request.seq) return;
  if (reply.type !== 'error' || reply.code === KEY_MISSING || reply.code === VALUE_DIFFERS) {
    state.leaderId = from;
    return finish(state, { type: 'ok', result: reply }, ctx);
  }
  // Ignore an error for an earlier attempt: its timeout or its first error has already been counted.
  if ((request as Attempt).attempt !== pending.attempt) return;
  if (reply.code !== NOT_LEADER) pending.mayTakeEffect = true;
  state.leaderId = reply.leaderId ?? null;
  ctx.cancelTimer('attempt');
  ctx.setTimer('pause', RETRY_PAUSE_MS);
}

export function onTimer(state: ClientState, name: string, ctx: Context): void {
  const pending = state.own['underWay'] as PendingOperation | null;
  if (!pending) return;
  if (name === 'attempt') {
    pending.mayTakeEffect = true;
    state.leaderId = null;
  }
  startNextAttempt(state, ctx);
}

function finish(state: ClientState, outcome: KvOutcome, ctx: Context): void {
  const { caller } = state.own['underWay'] as PendingOperation;
  state.own['underWay'] = null;
  ctx.cancelTimer('attempt');
  ctx.cancelTimer('pause');
  ctx.reply(outcome, caller);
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
