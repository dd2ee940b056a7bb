// Writes go through the log. Reads use a read index, and concurrent reads share one round of messages that confirms
// the leader (thesis §6.4).

import {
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
  type RequestId,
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

/** A read that waits for `round`, the first confirmation round that starts after the read arrived. */
interface WaitingRead {
  readonly request: KvRequest;
  readonly caller: RequestId;
  readonly index: Index;
  readonly round: number;
}

/** Rounds are numbered, so that each read can name the round that it needs. */
interface Rounds {
  begun: number;
  isUnderWay: boolean;
  reads: readonly WaitingRead[];
}

function roundsOf({ own }: RaftState): Rounds {
  return (own['rounds'] ??= { begun: 0, isUnderWay: false, reads: [] } satisfies Rounds) as Rounds;
}

export async function onRequest(
  state: RaftState,
  request: KvRequest,
  ctx: StoreContext,
  parts: WholeParts,
): Promise<undefined> {
  const caller = ctx.request;
  if (request.type !== 'read' || caller === undefined || parts.noop?.canServeRead(state, ctx) !== true) {
    await ctx.propose(request, commandOf(request));
    return;
  }
  const rounds = roundsOf(state);
  // A round in progress doesn't count: its replies may have been sent before this read arrived.
  const round = rounds.begun + 1;
  rounds.reads = [...rounds.reads, { request, caller, index: state.commitIndex, round }];
  if (!rounds.isUnderWay) void runRound(state, ctx, parts);
}

async function runRound(state: RaftState, ctx: StoreContext, parts: WholeParts): Promise<void> {
  const rounds = roundsOf(state);
  rounds.isUnderWay = true;
  const round = ++rounds.begun;
  const isConfirmed = await confirmLeadership(state, ctx, parts);
  rounds.isUnderWay = false;
  const readyReads = rounds.reads.filter((read) => read.round <= round);
  rounds.reads = rounds.reads.filter((read) => read.round > round);
  if (rounds.reads.length > 0) void runRound(state, ctx, parts);
  for (const read of readyReads) void replyToRead(state, read, isConfirmed, ctx);
}

async function replyToRead(
  state: RaftState,
  { request, caller, index }: WaitingRead,
  isConfirmed: boolean,
  ctx: StoreContext,
): Promise<void> {
  // A read that isn't served has no effect, so a definite error is safe.
  if (!isConfirmed)
    return ctx.reply({ type: 'error', code: NOT_LEADER, text: 'no majority follows' } satisfies KvReply, caller);
  while (state.lastApplied < index) await ctx.after(2);
  ctx.reply(toReply(request, ctx.query(state, { op: 'get', key: request.key })), caller);
}

/** Sends every peer a message now. Resolves to whether a majority, including this server, still follows this leader. */
function confirmLeadership(state: RaftState, ctx: StoreContext, parts: WholeParts): Promise<boolean> {
  // This server may have stepped down during the previous round, and must not send entries in another leader's term.
  if (state.role !== 'leader') return Promise.resolve(false);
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
  // Use the known leader for all attempts of this operation. A hint only affects the next operation.
  const knownLeader = state.leaderId;
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const server = knownLeader ?? (ctx.peers[peerCounter++ % ctx.peers.length] as NodeId);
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
