// A leader that a majority has recently confirmed holds a lease, and serves reads without the log (thesis §6.4.1).

import {
  clockDriftMax,
  nextMessageFor,
  raftTiming,
  RpcTimeout,
  type ClientState,
  type Command,
  type Context,
  type KvError,
  type KvOperation,
  type KvOutcome,
  type KvReply,
  type KvRequest,
  type Milliseconds,
  type NodeId,
  type Plain,
  type ProposalOutcome,
  type RaftState,
  type ReplicationAnswer,
  type RequestVote,
  type StoreContext,
  type Term,
  type WholeParts,
} from '#harness';

const NOT_LEADER = 11;
const OUTCOME_UNKNOWN = 13;
const KEY_MISSING = 20;
const VALUE_DIFFERS = 22;

/** How long a confirmation round waits for each peer. */
const ROUND_TIMEOUT_MS = 150;

/** How long no other leader can be elected after a majority hears from this one, allowing for the worst clock drift. */
const LEASE_MS = Math.floor(raftTiming.electionTimeoutMsMin / clockDriftMax);

/** No other server can become leader before `untilMs` on this server's clock. */
interface Lease {
  readonly term: Term;
  readonly untilMs: Milliseconds;
}

export async function onRequest(
  state: RaftState,
  request: KvRequest,
  ctx: StoreContext,
  parts: WholeParts,
): Promise<KvReply | undefined> {
  if (request.type === 'read' && parts.noop?.canServeRead(state, ctx) === true)
    return readWithLease(state, request, ctx, parts);
  await ctx.propose(request, commandOf(request));
  return undefined;
}

async function readWithLease(
  state: RaftState,
  request: KvRequest,
  ctx: StoreContext,
  parts: WholeParts,
): Promise<KvReply> {
  const index = state.commitIndex;
  if (!holdsLease(state, ctx) && !(await renewLease(state, ctx, parts)))
    return { type: 'error', code: NOT_LEADER, text: 'no majority follows' };
  while (state.lastApplied < index) await ctx.after(2);
  return toReply(request, ctx.query(state, { op: 'get', key: request.key }));
}

function holdsLease(state: RaftState, ctx: StoreContext): boolean {
  const lease = state.own['lease'] as Lease | undefined;
  return state.role === 'leader' && lease?.term === state.currentTerm && ctx.now() < lease.untilMs;
}

async function renewLease(state: RaftState, ctx: StoreContext, parts: WholeParts): Promise<boolean> {
  const term = state.currentTerm;
  // Start the lease when the messages are sent: every follower that replies hears from this leader after that.
  const sentAtMs = ctx.now();
  if (!(await confirmLeadership(state, ctx, parts))) return false;
  state.own['lease'] = { term, untilMs: sentAtMs + LEASE_MS } satisfies Lease;
  return true;
}

/** Denies votes for one election timeout after this server starts or hears from a leader. Thesis §4.2.3. */
export function admitsVote(state: RaftState, _message: RequestVote, ctx: StoreContext): boolean {
  return ctx.now() - state.heardAtMs >= raftTiming.electionTimeoutMsMin;
}

/** Sends every peer a message now. Resolves to whether a majority, including this server, still follows this leader. */
function confirmLeadership(state: RaftState, ctx: StoreContext, parts: WholeParts): Promise<boolean> {
  const term = state.currentTerm;
  const majority = Math.floor((ctx.peers.length + 1) / 2) + 1;
  let followers = 1;
  let outstanding = ctx.peers.length;
  return new Promise((resolve) => {
    if (followers >= majority) resolve(true);
    for (const peer of ctx.peers) {
      void confirmWithPeer(state, peer, term, ctx, parts).then((isFollower) => {
        outstanding--;
        if (isFollower) followers++;
        if (followers >= majority) resolve(true);
        else if (outstanding === 0) resolve(false);
      });
    }
  });
}

/** Whether `peer` replies in this term. Also passes the reply to task 6's handler. */
async function confirmWithPeer(
  state: RaftState,
  peer: NodeId,
  term: Term,
  ctx: StoreContext,
  parts: WholeParts,
): Promise<boolean> {
  const request = nextMessageFor(state, peer, ctx, parts);
  try {
    const reply = await ctx.rpc(peer, request, ROUND_TIMEOUT_MS);
    await parts.live.onReplicated(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
    return reply.term === term && state.currentTerm === term && state.role === 'leader';
  } catch (error) {
    if (error instanceof RpcTimeout) return false;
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

// At the client.

const ATTEMPT_TIMEOUT_MS = 250;
const RETRY_PAUSE_MS = 30;
const MAX_ATTEMPTS = 12;

/**
 * Performs one operation, with retries. Returns `fail` only if the operation can never take effect, and `info` if
 * its outcome is unknown. Raft §8, thesis §6.3.
 */
export async function perform(state: ClientState, operation: KvOperation, ctx: Context): Promise<KvOutcome> {
  // Every attempt has the same seq, so the servers execute the operation at most once.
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
    // A timed-out attempt may still commit, even if a retry is rejected.
    const error = reply as KvError | undefined;
    if (error?.code !== NOT_LEADER) mayTakeEffect = true;
    state.leaderId = error?.leaderId ?? null;
    if (error) await ctx.after(RETRY_PAUSE_MS);
  }
  return mayTakeEffect ? { type: 'info' } : { type: 'fail', code: NOT_LEADER };
}

/** Returns the server's reply, or undefined after a timeout. */
async function sendAttempt(server: NodeId, request: KvRequest, ctx: Context): Promise<KvReply | undefined> {
  try {
    return (await ctx.rpc(server, request, ATTEMPT_TIMEOUT_MS)) as KvReply;
  } catch (error) {
    if (error instanceof RpcTimeout) return undefined;
    throw error;
  }
}

/** Whether the reply is the operation's result. KEY_MISSING and VALUE_DIFFERS are results: they describe the key. */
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
