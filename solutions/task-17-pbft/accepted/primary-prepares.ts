// The primary multicasts a prepare like any backup, so a request needs 2f + 1 prepares from any replicas. All votes,
// including this replica's own, are stored in one record, by signature.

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

type Vote = Signed<PbftPrepare> | Signed<PbftCommit>;

interface Log {
  prePrepares?: Signed<PrePrepare>[];
  votes?: Record<string, Vote>;
}

interface Session {
  readonly timestamp: number;
  readonly reply: Signed<PbftReply>;
}

export function onRequest(state: PbftState, message: Signed<PbftRequest>, ctx: PbftContext): void {
  if (!ctx.verify(message) || message.signer !== message.client) return;
  const session = state.sessions[message.client] as Session | undefined;
  if (session && session.timestamp >= message.timestamp) return;
  if (ctx.primaryOf(state.view) !== ctx.id) return;
  const digest = ctx.digest(message);
  const isKnown = prePrepares(state).some((accepted) => accepted.digest === digest);
  if (isKnown || state.seq + 1 > state.high) return;
  state.seq += 1;
  const prePrepare = ctx.sign({
    type: 'pre-prepare' as const,
    view: state.view,
    seq: state.seq,
    digest,
    request: message,
  });
  multicast(prePrepare, ctx);
  accept(state, prePrepare, ctx);
}

export function onPrePrepare(state: PbftState, message: Signed<PrePrepare>, ctx: PbftContext): void {
  const { view, seq, request } = message;
  if (view !== state.view || seq <= state.low || seq > state.high) return;
  if (message.signer !== ctx.primaryOf(view) || !ctx.verify(message)) return;
  if (request.signer !== request.client || !ctx.verify(request) || ctx.digest(request) !== message.digest) return;
  if (prePrepares(state).some((accepted) => accepted.view === view && accepted.seq === seq)) return;
  accept(state, message, ctx);
}

export function onPrepare(state: PbftState, message: Signed<PbftPrepare>, ctx: PbftContext): void {
  onVote(state, message, ctx);
}

export function onCommit(state: PbftState, message: Signed<PbftCommit>, ctx: PbftContext): void {
  onVote(state, message, ctx);
}

export function onReply(
  state: PbftClientState,
  message: Signed<PbftReply>,
  ctx: PbftContext,
): { readonly result: Plain } | undefined {
  if (!ctx.verify(message) || message.signer !== message.replica || !ctx.peers.includes(message.signer))
    return undefined;
  if (message.client !== ctx.id || message.timestamp !== state.request?.timestamp) return undefined;
  const results = state.replies as Record<NodeId, string>;
  results[message.replica] = ctx.digest(message.result);
  const matchCount = Object.values(results).filter((digest) => digest === ctx.digest(message.result)).length;
  return matchCount >= state.config.f + 1 ? { result: message.result } : undefined;
}

/** Accepts a pre-prepare, which may be this replica's own, and votes for it. */
function accept(state: PbftState, prePrepare: Signed<PrePrepare>, ctx: PbftContext): void {
  (state.log as Log).prePrepares = [...prePrepares(state), prePrepare];
  const { view, seq, digest } = prePrepare;
  vote(state, ctx.sign({ type: 'prepare' as const, view, seq, digest, replica: ctx.id }), ctx);
  advance(state, ctx);
}

function vote(state: PbftState, own: Vote, ctx: PbftContext): void {
  multicast(own, ctx);
  storeVote(state, own);
}

function onVote(state: PbftState, message: Vote, ctx: PbftContext): void {
  if (message.view !== state.view || message.seq <= state.low || message.seq > state.high) return;
  if (message.replica !== message.signer || !ctx.verify(message) || !replicas(ctx).includes(message.signer)) return;
  storeVote(state, message);
  advance(state, ctx);
}

function storeVote(state: PbftState, message: Vote): void {
  const log = state.log as Log;
  (log.votes ??= {})[message.signature] = message;
}

/** Sends a commit for each newly prepared request, and executes the committed requests in order. */
function advance(state: PbftState, ctx: PbftContext): void {
  for (const accepted of prePrepares(state)) {
    if (!isPrepared(state, accepted) || countVotes(state, 'commit', accepted, ctx.id) > 0) continue;
    const { view, seq, digest } = accepted;
    vote(state, ctx.sign({ type: 'commit' as const, view, seq, digest, replica: ctx.id }), ctx);
  }
  let next = committedAt(state, state.lastExecuted + 1);
  while (next) {
    execute(state, next, ctx);
    next = committedAt(state, state.lastExecuted + 1);
  }
}

function isPrepared(state: PbftState, prePrepare: PrePrepare): boolean {
  return countVotes(state, 'prepare', prePrepare) >= state.config.quorum;
}

function committedAt(state: PbftState, seq: number): PrePrepare | undefined {
  return prePrepares(state).find(
    (accepted) =>
      accepted.view === state.view &&
      accepted.seq === seq &&
      isPrepared(state, accepted) &&
      countVotes(state, 'commit', accepted) >= state.config.quorum,
  );
}

function execute(state: PbftState, { view, seq, request }: PrePrepare, ctx: PbftContext): void {
  state.lastExecuted = seq;
  const { client, timestamp } = request;
  const session = state.sessions[client] as Session | undefined;
  if (session !== undefined && session.timestamp >= timestamp) return;
  const result = ctx.execute(seq, request);
  const reply = ctx.sign({ type: 'reply' as const, view, timestamp, client, replica: ctx.id, result });
  state.sessions[client] = { timestamp, reply } satisfies Session;
  ctx.send(client, reply);
}

/** Counts the replicas that have cast this vote for the pre-prepare. With `by`, counts only that replica. */
function countVotes(state: PbftState, type: Vote['type'], { view, seq, digest }: PrePrepare, by?: NodeId): number {
  const matching = votes(state).filter(
    (stored) =>
      stored.type === type &&
      stored.view === view &&
      stored.seq === seq &&
      stored.digest === digest &&
      (by === undefined || stored.signer === by),
  );
  return new Set(matching.map(({ signer }) => signer)).size;
}

function multicast(message: Signed<{ readonly type: string }>, ctx: PbftContext): void {
  for (const peer of ctx.peers) ctx.send(peer, message);
}

function replicas(ctx: PbftContext): readonly NodeId[] {
  return [ctx.id, ...ctx.peers];
}

function prePrepares(state: PbftState): readonly Signed<PrePrepare>[] {
  return (state.log as Log).prePrepares ?? [];
}

function votes(state: PbftState): readonly Vote[] {
  return Object.values((state.log as Log).votes ?? {});
}
