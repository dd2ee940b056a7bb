// The client never reports `fail`: an operation either has a result or an unknown outcome. The servers use custom
// error codes for a request without a result.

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

const KEY_MISSING = 20;
const VALUE_DIFFERS = 22;

export async function onRequest(
  _state: RaftState,
  { clientId, seq, ...operation }: KvRequest,
  ctx: StoreContext,
  _parts: WholeParts,
): Promise<undefined> {
  await ctx.propose({ clientId, seq, ...operation }, { ...commandOf(operation), clientId, seq });
}

function commandOf(operation: KvOperation): Command {
  const { type, key } = operation;
  if (type === 'read') return { op: 'get', key };
  return type === 'write'
    ? { op: 'put', key, value: operation.value }
    : { op: 'cas', key, expected: operation.from, value: operation.to };
}

/** Custom error codes start at 1000, and are always indefinite. */
const NOT_LEADER = 1001;
const OUTCOME_UNKNOWN = 1002;

export function toReply({ type }: KvRequest, outcome: ProposalOutcome): KvReply {
  if (outcome.ok) {
    if (type === 'read')
      return outcome.value === null ? { type: 'error', code: KEY_MISSING } : { type: 'read_ok', value: outcome.value };
    return { type: `${type}_ok` };
  }
  if ('leaderId' in outcome) return { type: 'error', code: NOT_LEADER, leaderId: outcome.leaderId };
  if (outcome.error === 'unknown' || type !== 'cas') return { type: 'error', code: OUTCOME_UNKNOWN };
  return { type: 'error', code: VALUE_DIFFERS };
}

/** How long the client keeps retrying one operation. */
const OPERATION_TIMEOUT_MS = 2500;

export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
  state.seq += 1;
  const request: KvRequest = { ...operation, clientId: ctx.id, seq: state.seq };
  const deadlineMs = ctx.now() + OPERATION_TIMEOUT_MS;
  // Try the servers in turn, starting at a random one.
  for (let peerCounter = Math.floor(ctx.random() * ctx.peers.length); ctx.now() < deadlineMs; peerCounter++) {
    const reply = await ctx.rpc(ctx.peers[peerCounter % ctx.peers.length] as NodeId, request, 180).catch(ignoreTimeout);
    const result = reply as KvReply | undefined;
    if (result && (result.type !== 'error' || result.code < 1000)) return { type: 'ok', result };
    await ctx.after(10);
  }
  return { type: 'info' };
}

function ignoreTimeout(error: unknown): undefined {
  if (!(error instanceof RpcTimeout)) throw error;
}

export function specify(value: Plain, operation: KvOperation): { readonly value: Plain; readonly result: KvReply } {
  const isMissing = value === undefined;
  if (operation.type === 'write') return { value: operation.value, result: { type: 'write_ok' } };
  if (isMissing) return { value, result: { type: 'error', code: KEY_MISSING, text: 'nothing there' } };
  if (operation.type === 'read') return { value, result: { type: 'read_ok', value } };
  return canonicalJson(value) === canonicalJson(operation.from)
    ? { value: operation.to, result: { type: 'cas_ok' } }
    : { value, result: { type: 'error', code: VALUE_DIFFERS } };
}

/** Returns JSON with the fields of each object sorted. */
function canonicalJson(value: Plain): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${(value as readonly Plain[]).map(canonicalJson).join()}]`;
  const fields = Object.entries(value as Readonly<Record<string, Plain>>).map(
    ([name, item]) => `${JSON.stringify(name)}:${canonicalJson(item)}`,
  );
  return `{${fields.sort().join()}}`;
}
