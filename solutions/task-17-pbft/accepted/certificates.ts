// The handlers are async, and await every signature check. Votes are stored in a Map of Sets. The accepted pre-prepares
// are in a separate list, which is searched for the next request to execute.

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

/** The signers of each vote, by a key such as `prepare 0 1 3fa4…` (type, view, sequence number and digest). */
type Certificates = Map<string, Set<NodeId>>;

export async function onRequest(state: PbftState, message: Signed<PbftRequest>, ctx: PbftContext): Promise<void> {
  if (!(await isSignedBy(message, message.client, ctx))) return;
  if (lastTimestampOf(state, message.client) >= message.timestamp) return sendLastReply(state, message, ctx);
  if (ctx.id !== ctx.primaryOf(state.view)) return ctx.send(ctx.primaryOf(state.view), message);
  const accepted = acceptedOf(state);
  const digest = ctx.digest(message);
  if (accepted.some((other) => other.digest === digest)) return;
  if (state.seq === state.high) return;
  state.seq++;
  const prePrepare = ctx.sign({
    type: 'pre-prepare' as const,
    view: state.view,
    seq: state.seq,
    digest,
    request: message,
  });
  accepted.push(prePrepare);
  ctx.peers.forEach((peer) => ctx.send(peer, prePrepare));
}

export async function onPrePrepare(state: PbftState, message: Signed<PrePrepare>, ctx: PbftContext): Promise<void> {
  const { view, seq, digest, request } = message;
  if (!hasValidViewAndSeq(state, message)) return;
  if (!(await isSignedBy(message, ctx.primaryOf(view), ctx)) || !(await isSignedBy(request, request.client, ctx)))
    return;
  if (ctx.digest(request) !== digest) return;
  // Accept only one pre-prepare per slot. There is no `await` between this check and the push.
  const accepted = acceptedOf(state);
  if (accepted.some((prePrepare) => prePrepare.view === view && prePrepare.seq === seq)) return;
  accepted.push(message);
  const prepare = ctx.sign({ type: 'prepare' as const, view, seq, digest, replica: ctx.id });
  addVote(state, prepare, ctx.id);
  ctx.peers.forEach((peer) => ctx.send(peer, prepare));
  advance(state, ctx);
}

export async function onPrepare(state: PbftState, message: Signed<PbftPrepare>, ctx: PbftContext): Promise<void> {
  if (message.replica === ctx.primaryOf(message.view)) return;
  await onVote(state, message, ctx);
}

export async function onCommit(state: PbftState, message: Signed<PbftCommit>, ctx: PbftContext): Promise<void> {
  await onVote(state, message, ctx);
}

export async function onReply(
  state: PbftClientState,
  message: Signed<PbftReply>,
  ctx: PbftContext,
): Promise<{ readonly result: Plain } | undefined> {
  const { replica, client, timestamp, result } = message;
  if (!ctx.peers.includes(replica)) return undefined;
  if (client !== ctx.id || timestamp !== state.request?.timestamp || !(await isSignedBy(message, replica, ctx)))
    return undefined;
  const repliers = (state.replies['said'] ??= new Map<string, Set<NodeId>>()) as Certificates;
  const key = ctx.digest(result);
  repliers.set(key, (repliers.get(key) ?? new Set()).add(replica));
  return (repliers.get(key)?.size ?? 0) < state.config.f + 1 ? undefined : { result };
}

async function onVote(
  state: PbftState,
  message: Signed<PbftPrepare> | Signed<PbftCommit>,
  ctx: PbftContext,
): Promise<void> {
  // Clients can sign too, but they have no vote.
  if (!ctx.peers.includes(message.replica)) return;
  if (!hasValidViewAndSeq(state, message) || !(await isSignedBy(message, message.replica, ctx))) return;
  addVote(state, message, message.replica);
  advance(state, ctx);
}

/** Whether `node` signed the message. It is async, so every caller has to await it. */
async function isSignedBy(message: Signed<object>, node: NodeId, ctx: PbftContext): Promise<boolean> {
  return message.signer === node && ctx.verify(message);
}

function hasValidViewAndSeq(state: PbftState, { view, seq }: { readonly view: number; readonly seq: number }): boolean {
  return view === state.view && state.low < seq && seq <= state.high;
}

function advance(state: PbftState, ctx: PbftContext): void {
  for (const prePrepare of acceptedOf(state)) {
    const { view, seq, digest } = prePrepare;
    if (
      votersFor(state, 'prepare', prePrepare).size < state.config.quorum - 1 ||
      votersFor(state, 'commit', prePrepare).has(ctx.id)
    )
      continue;
    const commit = ctx.sign({ type: 'commit' as const, view, seq, digest, replica: ctx.id });
    addVote(state, commit, ctx.id);
    ctx.peers.forEach((peer) => ctx.send(peer, commit));
  }
  while (executeNext(state, ctx));
}

function executeNext(state: PbftState, ctx: PbftContext): boolean {
  const next = acceptedOf(state).find(({ view, seq }) => view === state.view && seq === state.lastExecuted + 1);
  // This replica's own commit shows that it has prepared the request.
  if (
    !next ||
    !votersFor(state, 'commit', next).has(ctx.id) ||
    votersFor(state, 'commit', next).size < state.config.quorum
  )
    return false;
  const { seq, request } = next;
  const { client, timestamp } = request;
  state.lastExecuted = seq;
  if (lastTimestampOf(state, client) < timestamp) {
    state.sessions[client] = { timestamp, result: ctx.execute(seq, request) };
    sendLastReply(state, request, ctx);
  }
  return true;
}

/** Sends the client its last result, if that result belongs to this request. */
function sendLastReply(state: PbftState, { client, timestamp }: PbftRequest, ctx: PbftContext): void {
  const { result, timestamp: last } = state.sessions[client] as { readonly timestamp: number; readonly result: Plain };
  if (last === timestamp)
    ctx.send(
      client,
      ctx.sign({ type: 'reply' as const, view: state.view, timestamp, client, replica: ctx.id, result }),
    );
}

function lastTimestampOf(state: PbftState, client: NodeId): number {
  return (state.sessions[client] as { readonly timestamp: number } | undefined)?.timestamp ?? 0;
}

function acceptedOf(state: PbftState): PrePrepare[] {
  return (state.log['accepted'] ??= []) as PrePrepare[];
}

function addVote(state: PbftState, vote: PbftPrepare | PbftCommit, replica: NodeId): void {
  const certificates = (state.log['certificates'] ??= new Map<string, Set<NodeId>>()) as Certificates;
  const key = `${vote.type} ${vote.view} ${vote.seq} ${vote.digest}`;
  certificates.set(key, (certificates.get(key) ?? new Set()).add(replica));
}

function votersFor(
  state: PbftState,
  type: 'prepare' | 'commit',
  { view, seq, digest }: PrePrepare,
): ReadonlySet<NodeId> {
  return (state.log['certificates'] as Certificates | undefined)?.get(`${type} ${view} ${seq} ${digest}`) ?? new Set();
}
