// Each slot climbs from open to prepared to committed, and keeps the votes of both phases in one list.
// Only a replica's first vote of each phase enters the list.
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

type Vote = PbftPrepare | PbftCommit;

interface SlotRecord {
  phase: 'open' | 'prepared' | 'committed';
  proposal: PrePrepare | null;
  readonly votes: Vote[];
}

function slotAt(state: PbftState, seq: number): SlotRecord {
  return ((state.log as Record<string, SlotRecord>)[seq] ??= { phase: 'open', proposal: null, votes: [] });
}

function isSignedBy(message: Signed<object>, author: NodeId, ctx: PbftContext): boolean {
  return message.signer === author && ctx.verify(message);
}

function isInWindow(state: PbftState, { view, seq }: Vote | PrePrepare): boolean {
  return view === state.view && Number.isInteger(seq) && state.low < seq && seq <= state.high;
}

function castVote(slot: SlotRecord, type: Vote['type'], { view, seq, digest }: PrePrepare, ctx: PbftContext): void {
  const vote = ctx.sign({ type, view, seq, digest, replica: ctx.id }) as Signed<Vote>;
  slot.votes.push(vote);
  for (const peer of ctx.peers) ctx.send(peer, vote);
}

function executeCommitted(state: PbftState, ctx: PbftContext): void {
  for (;;) {
    const slot = state.log[state.lastExecuted + 1] as SlotRecord | undefined;
    if (slot?.phase !== 'committed' || slot.proposal === null) return;
    const { request } = slot.proposal;
    const { client, timestamp } = request;
    state.lastExecuted++;
    const lastReply = state.sessions[client] as PbftReply | undefined;
    if (lastReply !== undefined && timestamp <= lastReply.timestamp) continue;
    const result = ctx.execute(state.lastExecuted, request);
    const reply = ctx.sign({ type: 'reply' as const, view: state.view, timestamp, client, replica: ctx.id, result });
    state.sessions[client] = reply;
    ctx.send(client, reply);
  }
}

function climb(state: PbftState, slot: SlotRecord, ctx: PbftContext): void {
  const { proposal } = slot;
  if (proposal === null) return;
  const count = (type: Vote['type']): number =>
    slot.votes.filter((vote) => vote.type === type && vote.digest === proposal.digest).length;
  if (slot.phase === 'open' && count('prepare') + 1 >= state.config.quorum) {
    slot.phase = 'prepared';
    castVote(slot, 'commit', proposal, ctx);
  }
  if (slot.phase === 'prepared' && count('commit') >= state.config.quorum) {
    slot.phase = 'committed';
    executeCommitted(state, ctx);
  }
}

function receiveVote(state: PbftState, vote: Signed<Vote>, ctx: PbftContext): void {
  if (!isInWindow(state, vote) || !ctx.peers.includes(vote.replica) || !isSignedBy(vote, vote.replica, ctx)) return;
  const slot = slotAt(state, vote.seq);
  if (slot.votes.some((known) => known.type === vote.type && known.replica === vote.replica)) return;
  slot.votes.push(vote);
  climb(state, slot, ctx);
}

export function onRequest(state: PbftState, request: Signed<PbftRequest>, ctx: PbftContext): void {
  if (ctx.id !== ctx.primaryOf(state.view) || !isSignedBy(request, request.client, ctx)) return;
  const seq = Math.max(state.seq, state.low) + 1;
  if (seq > state.high) return;
  state.seq = seq;
  const proposal = ctx.sign({
    type: 'pre-prepare' as const,
    view: state.view,
    seq,
    digest: ctx.digest(request),
    request,
  });
  const slot = slotAt(state, seq);
  slot.proposal = proposal;
  for (const peer of ctx.peers) ctx.send(peer, proposal);
  climb(state, slot, ctx);
}

export function onPrePrepare(state: PbftState, message: Signed<PrePrepare>, ctx: PbftContext): void {
  const { request } = message;
  const primary = ctx.primaryOf(state.view);
  if (ctx.id === primary || !isInWindow(state, message) || !isSignedBy(message, primary, ctx)) return;
  if (!isSignedBy(request, request.client, ctx) || message.digest !== ctx.digest(request)) return;
  const slot = slotAt(state, message.seq);
  if (slot.proposal !== null) return;
  slot.proposal = message;
  castVote(slot, 'prepare', message, ctx);
  climb(state, slot, ctx);
}

export function onPrepare(state: PbftState, message: Signed<PbftPrepare>, ctx: PbftContext): void {
  if (message.replica !== ctx.primaryOf(state.view)) receiveVote(state, message, ctx);
}

export function onCommit(state: PbftState, message: Signed<PbftCommit>, ctx: PbftContext): void {
  receiveVote(state, message, ctx);
}

export function onReply(
  state: PbftClientState,
  reply: Signed<PbftReply>,
  ctx: PbftContext,
): { readonly result: Plain } | undefined {
  if (!ctx.peers.includes(reply.replica) || !isSignedBy(reply, reply.replica, ctx)) return undefined;
  if (reply.client !== ctx.id || reply.timestamp !== state.request?.timestamp) return undefined;
  const witnesses = ((state.replies as Record<string, NodeId[]>)[ctx.digest(reply.result)] ??= []);
  if (!witnesses.includes(reply.replica)) witnesses.push(reply.replica);
  return witnesses.length > state.config.f ? { result: reply.result } : undefined;
}
