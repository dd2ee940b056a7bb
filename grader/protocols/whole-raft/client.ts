import { isRecord } from '../../harness/kernel/plain.ts';
import {
  errorCodes,
  isDenial,
  isResultCode,
  type KvError,
  type KvOperation,
  type KvOutcome,
  type KvReply,
  type KvRequest,
} from '../../harness/node/kv.ts';
import { RpcTimeout, type Context, type Milliseconds, type NodeId } from '../../harness/node/node.ts';

const TIMEOUT_MS = 500;
const RETRY_PAUSE_MS = 30;

/** A scenario's `start` can override the last three fields. */
export interface KvClient {
  seq: number;
  /** The server to ask next, if the client has a reason to prefer one. */
  leaderId: NodeId | null;
  /** Whether the client resends a request that may have taken effect. That needs sessions at the servers. */
  retries: boolean;
  attemptsMax: number;
  /** The first attempt's timeout. A shorter one than the default doubles with each attempt, up to the default. */
  timeoutMs: Milliseconds;
}

export function freshClient(): KvClient {
  return { seq: 0, leaderId: null, retries: true, attemptsMax: 12, timeoutMs: TIMEOUT_MS };
}

/** An operation, and optionally the server to ask first. */
type AddressedOperation = KvOperation & { readonly firstServer?: NodeId };

/** Performs one operation. The outcome is `fail` only if every attempt got a definite error. Raft §8. */
export async function perform(
  client: KvClient,
  { firstServer, ...operation }: AddressedOperation,
  ctx: Context,
): Promise<KvOutcome> {
  client.leaderId = firstServer ?? client.leaderId;
  const request: KvRequest = { ...operation, clientId: ctx.id, seq: ++client.seq };
  let { timeoutMs } = client;
  let mayTakeEffect = false;
  for (let attempt = 0; attempt < client.attemptsMax; attempt++) {
    const server = client.leaderId ?? (ctx.peers[Math.floor(ctx.random() * ctx.peers.length)] as NodeId);
    const reply = await sendAttempt(server, request, timeoutMs, ctx);
    if (!lacksResult(reply)) {
      client.leaderId = server;
      return { type: 'ok', result: reply as KvReply };
    }
    client.leaderId = ctx.peers.find((peer) => peer === reply.leaderId) ?? null;
    mayTakeEffect ||= !isDenial(reply.code);
    if (mayTakeEffect && !client.retries) break;
    timeoutMs = Math.max(timeoutMs, Math.min(2 * timeoutMs, TIMEOUT_MS));
    await ctx.after(RETRY_PAUSE_MS);
  }
  return mayTakeEffect ? { type: 'info' } : { type: 'fail', code: errorCodes['temporarily-unavailable'].code };
}

async function sendAttempt(
  server: NodeId,
  request: KvRequest,
  timeoutMs: Milliseconds,
  ctx: Context,
): Promise<unknown> {
  try {
    return await ctx.rpc(server, request, timeoutMs);
  } catch (error) {
    if (error instanceof RpcTimeout) return { type: 'error', code: errorCodes.timeout.code } satisfies KvError;
    throw error;
  }
}

/** Any other reply counts as the operation's result, so the linearizability check reports a malformed one. */
function lacksResult(reply: unknown): reply is KvError {
  return isRecord(reply) && reply['type'] === 'error' && !isResultCode(reply['code'] as number);
}
