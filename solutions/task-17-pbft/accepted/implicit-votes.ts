// A replica doesn't store its own votes: they follow from what it has accepted and prepared. It counts a vote for its
// `signer`, ignoring `replica`, and counts only each signer's first vote per phase and slot. The primary has one
// request in flight at a time, and queues the others (Castro & Liskov 1999, §4.2). A client that retries gets its last
// reply again.

import type {
  NodeId,
  PbftClientState,
  PbftCommit,
  PbftContext,
  PbftPrepare,
  PbftReply,
  PbftRequest,
  PbftState,
  Plain,
  PrePrepare,
  Signed,
} from '#harness';

/** The record of one sequence number in one view. `votes` holds the signers, by vote type and digest. */
interface Slot {
  prePrepare?: PrePrepare;
  committing?: true;
  votes: Record<string, Record<NodeId, true>>;
}

export function onRequest(state: PbftState, message: Signed<PbftRequest>, ctx: PbftContext): void {
  const { client, timestamp } = message;
  if (message.signer !== client || !ctx.verify(message)) return;
  const last = state.sessions[client] as Signed<PbftReply> | undefined;
  if (last && last.timestamp > timestamp) return;
  if (last?.timestamp === timestamp) {
    ctx.send(client, last);
    return;
  }
  if (ctx.primaryOf(state.view) === ctx.id) assignNumber(state, message, ctx);
}

export function onPrePrepare(state: PbftState, message: Signed<PrePrepare>, ctx: PbftContext): void {
  const slot = slotOf(state, message);
  const { request } = message;
  const isValid =
    ctx.verify(message) &&
    message.signer === ctx.primaryOf(state.view) &&
    ctx.verify(request) &&
    request.signer === request.client &&
    ctx.digest(request) === message.digest;
  if (!slot || !isValid || slot.prePrepare) return;
  slot.prePrepare = message;
  multicastVote('prepare', message, ctx);
  advance(state, slot, ctx);
}

export function onPrepare(state: PbftState, message: Signed<PbftPrepare>, ctx: PbftContext): void {
  // The pre-prepare is already the primary's vote.
  if (message.signer !== ctx.primaryOf(message.view)) countVote(state, message, ctx);
}

export function onCommit(state: PbftState, message: Signed<PbftCommit>, ctx: PbftContext): void {
  countVote(state, message, ctx);
}

export function onReply(
  state: PbftClientState,
  message: Signed<PbftReply>,
  ctx: PbftContext,
): { readonly result: Plain } | undefined {
  const { signer, timestamp, client, result } = message;
  if (
    client !== ctx.id ||
    timestamp !== state.request?.timestamp ||
    !ctx.peers.includes(signer) ||
    !ctx.verify(message)
  )
    return undefined;
  // Only a replica's first reply counts.
  state.replies[signer] ??= ctx.digest(result);
  const matching = Object.values(state.replies).filter((digest) => digest === ctx.digest(result));
  return matching.length > state.config.f ? { result } : undefined;
}

function assignNumber(state: PbftState, request: Signed<PbftRequest>, ctx: PbftContext): void {
  const { view } = state;
  const digest = ctx.digest(request);
  const assigned = (state.own['given'] ??= {}) as Record<string, number>;
  if (assigned[digest] !== undefined) return;
  if (state.seq >= state.high || state.seq > state.lastExecuted) {
    (
      (state.own['queue'] as Signed<PbftRequest>[] | undefined) ?? (state.own['queue'] = [] as Signed<PbftRequest>[])
    ).push(request);
    return;
  }
  assigned[digest] = ++state.seq;
  const prePrepare = ctx.sign({ type: 'pre-prepare' as const, view, seq: state.seq, digest, request });
  const slot = slotOf(state, prePrepare);
  if (slot) slot.prePrepare = prePrepare;
  for (const backup of ctx.peers) ctx.send(backup, prePrepare);
}

function countVote(state: PbftState, message: Signed<PbftPrepare | PbftCommit>, ctx: PbftContext): void {
  const slot = slotOf(state, message);
  // This replica's own votes are counted implicitly, so ignore a copy that comes back.
  if (!slot || !ctx.peers.includes(message.signer) || !ctx.verify(message)) return;
  // A replica that votes for a second digest is Byzantine. The 2f + 1 correct replicas form a quorum without it.
  if (Object.entries(slot.votes).some(([key, signers]) => key.startsWith(message.type) && message.signer in signers))
    return;
  const key = `${message.type} ${message.digest}`;
  (slot.votes[key] ??= {})[message.signer] = true;
  advance(state, slot, ctx);
}

function advance(state: PbftState, slot: Slot, ctx: PbftContext): void {
  const { prePrepare } = slot;
  if (prePrepare && !slot.committing && isPrepared(state, slot, ctx)) {
    slot.committing = true;
    multicastVote('commit', prePrepare, ctx);
  }
  for (;;) {
    const next = slotOf(state, { view: state.view, seq: state.lastExecuted + 1 });
    if (!next?.prePrepare || !isCommitted(state, next)) return;
    state.lastExecuted += 1;
    execute(state, next.prePrepare, ctx);
    for (const request of (state.own['queue'] as Signed<PbftRequest>[] | undefined)?.splice(0) ?? [])
      assignNumber(state, request, ctx);
  }
}

/** Whether the slot has 2f prepares, including this replica's own if it is a backup. */
function isPrepared(state: PbftState, slot: Slot, ctx: PbftContext): boolean {
  const own = ctx.primaryOf(state.view) === ctx.id ? 0 : 1;
  return own + countPeerVotes('prepare', slot) >= state.config.quorum - 1;
}

/** Whether the slot has 2f + 1 commits, including this replica's own. */
function isCommitted(state: PbftState, slot: Slot): boolean {
  return slot.committing === true && 1 + countPeerVotes('commit', slot) >= state.config.quorum;
}

function countPeerVotes(type: 'prepare' | 'commit', { prePrepare, votes }: Slot): number {
  return Object.keys(votes[`${type} ${prePrepare?.digest ?? ''}`] ?? {}).length;
}

function execute(state: PbftState, { view, seq, request }: PrePrepare, ctx: PbftContext): void {
  const { client, timestamp } = request;
  if (((state.sessions[client] as PbftReply | undefined)?.timestamp ?? 0) >= timestamp) return;
  const reply = ctx.sign({
    type: 'reply' as const,
    view,
    timestamp,
    client,
    replica: ctx.id,
    result: ctx.execute(seq, request),
  });
  state.sessions[client] = reply;
  ctx.send(client, reply);
}

function multicastVote(type: 'prepare' | 'commit', { view, seq, digest }: PrePrepare, ctx: PbftContext): void {
  const message = ctx.sign({ type, view, seq, digest, replica: ctx.id });
  for (const peer of ctx.peers) ctx.send(peer, message);
}

/** Returns undefined for another view, or for a number outside the watermarks. */
function slotOf(state: PbftState, { view, seq }: { readonly view: number; readonly seq: number }): Slot | undefined {
  if (view !== state.view || seq <= state.low || seq > state.high) return undefined;
  return ((state.log as Record<string, Slot>)[`v${view} n${seq}`] ??= { votes: {} });
}
