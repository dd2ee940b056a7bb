import type { Context, Message } from '../../harness/node/node.ts';
import { copyOf } from '../../harness/node/plain.ts';
import type { Signed } from '../../harness/node/signing.ts';
import { applyMachineOp } from '../pbft/machine.ts';
import type { Ballot, PbftRequest } from '../pbft/messages.ts';
import { adoptCheckpoint, highWatermark, sortedValues, takeCheckpointIfDue } from './checkpoints.ts';
import type { NewView } from './messages.ts';
import type { ViewChangeContext } from './parts.ts';
import { INITIAL_TIMEOUT_MS, type Replica, type Slot } from './state.ts';

// Castro & Liskov 1999, §4.2. Unlike task 17, this keeps signed certificates and messages for future views.

export function receiveRequest(state: Replica, request: Signed<PbftRequest>, ctx: ViewChangeContext): void {
  if (!isAuthentic(request, ctx)) return;
  if (isExecuted(state, request)) reply(state, request, ctx);
  else if (request.timestamp > (state.pending[request.client]?.timestamp ?? 0)) state.pending[request.client] = request;
}

/** Stores the first pre-prepare of a slot, and each replica's first prepare and commit. */
export function receiveBallot(state: Replica, ballot: Signed<Ballot>, ctx: ViewChangeContext): void {
  const { view, seq, digest, signer } = ballot;
  if (view < state.view || seq <= state.checkpoint.seq || !ctx.verify(ballot)) return;
  const isFromPrimary = signer === ctx.primaryOf(view);
  if (ballot.type === 'pre-prepare') {
    if (isFromPrimary && isAuthentic(ballot.request, ctx) && ctx.digest(ballot.request) === digest)
      slotOf(state, view, seq).prePrepare ??= ballot;
    return;
  }
  if (ballot.replica !== signer) return;
  const { phase, prepares, commits } = slotOf(state, view, seq);
  if (phase === 'committed') return;
  if (ballot.type === 'commit') commits[signer] ??= digest;
  else if (!isFromPrimary && phase !== 'prepared') prepares[signer] ??= ballot;
}

export function enterView(state: Replica, newView: Signed<NewView>, ctx: ViewChangeContext): void {
  const { view, viewChanges, prePrepares } = newView;
  state.view = view;
  state.status = 'normal';
  for (const { checkpoint } of viewChanges)
    if (checkpoint.seq > state.checkpoint.seq && ctx.isStable(checkpoint)) adoptCheckpoint(state, checkpoint);
  state.slots = Object.fromEntries(Object.entries(state.slots).filter(([, slot]) => slot.view >= view));
  state.seq = state.checkpoint.seq;
  for (const prePrepare of prePrepares.filter(({ seq }) => seq > state.checkpoint.seq)) {
    Object.assign(slotOf(state, view, prePrepare.seq), { prePrepare, phase: 'waiting' });
    state.seq = Math.max(state.seq, prePrepare.seq);
  }
  ctx.stopTimer();
  proceed(state, ctx);
}

/** Takes every step that the stored messages allow. */
export function proceed(state: Replica, ctx: ViewChangeContext): void {
  if (state.status !== 'normal') return;
  for (let seq = state.checkpoint.seq + 1; seq <= highWatermark(state); seq++) {
    const slot = state.slots[`${state.view} ${seq}`];
    if (slot) vote(state, slot, ctx);
    if (slot?.phase === 'committed' && seq === state.lastExecuted + 1) execute(state, slot, ctx);
  }
  for (const request of sortedValues(state.pending)) {
    if (isExecuted(state, request)) {
      Reflect.deleteProperty(state.pending, request.client);
      ctx.stopTimer();
    } else if (ctx.id === ctx.primaryOf(state.view)) propose(state, request, ctx);
  }
  // The primary runs the timer too: it may be one of only f + 1 correct replicas that are still waiting.
  if (Object.keys(state.pending).length > 0) ctx.startTimer();
}

function propose(state: Replica, request: Signed<PbftRequest>, ctx: ViewChangeContext): void {
  const isProposed = Object.values(state.slots).some(
    ({ view, prePrepare }) => view === state.view && prePrepare?.request?.signature === request.signature,
  );
  if (isProposed || state.seq >= highWatermark(state)) return;
  const slot = slotOf(state, state.view, ++state.seq);
  slot.prePrepare = ctx.sign({
    type: 'pre-prepare' as const,
    view: slot.view,
    seq: slot.seq,
    digest: ctx.digest(request),
    request,
  });
  sendToPeers(slot.prePrepare, ctx);
}

function vote(state: Replica, slot: Slot, ctx: ViewChangeContext): void {
  const { view, seq, prePrepare } = slot;
  if (!prePrepare || slot.phase === 'committed') return;
  const fields = { view, seq, digest: prePrepare.digest, replica: ctx.id };
  if (slot.phase === 'waiting') {
    slot.phase = 'pre-prepared';
    if (ctx.id !== ctx.primaryOf(view)) {
      const prepare = ctx.sign({ type: 'prepare' as const, ...fields });
      slot.prepares[ctx.id] = prepare;
      sendToPeers(prepare, ctx);
    }
  }
  if (slot.phase === 'pre-prepared') {
    const prepares = sortedValues(slot.prepares).filter(({ digest }) => digest === fields.digest);
    if (prepares.length < state.config.quorum - 1) return;
    slot.phase = 'prepared';
    state.prepared = [...state.prepared.filter((old) => old.prePrepare.seq !== seq), { prePrepare, prepares }];
    slot.commits[ctx.id] = fields.digest;
    sendToPeers(ctx.sign({ type: 'commit', ...fields }), ctx);
  }
  if (Object.values(slot.commits).filter((digest) => digest === fields.digest).length >= state.config.quorum)
    slot.phase = 'committed';
}

function execute(state: Replica, { seq, prePrepare }: Slot, ctx: ViewChangeContext): void {
  const request = prePrepare?.request;
  state.lastExecuted = seq;
  if (request && !isExecuted(state, request)) {
    const result = applyMachineOp(state.machine, copyOf(request.op));
    state.sessions[request.client] = { timestamp: request.timestamp, result };
    state.timeoutMs = INITIAL_TIMEOUT_MS;
    ctx.apply(seq, request, result);
    reply(state, request, ctx);
  }
  takeCheckpointIfDue(state, ctx);
}

function reply({ view, sessions }: Replica, { client }: PbftRequest, ctx: ViewChangeContext): void {
  ctx.send(client, ctx.sign({ type: 'reply', view, client, replica: ctx.id, ...sessions[client] }));
}

function slotOf({ slots }: Replica, view: number, seq: number): Slot {
  return (slots[`${view} ${seq}`] ??= { view, seq, phase: 'waiting', prePrepare: null, prepares: {}, commits: {} });
}

const isAuthentic = (request: Signed<PbftRequest>, ctx: ViewChangeContext): boolean =>
  request.signer === request.client && ctx.verify(request);

const isExecuted = ({ sessions }: Replica, { client, timestamp }: PbftRequest): boolean =>
  timestamp <= (sessions[client]?.timestamp ?? 0);

export function sendToPeers(message: Message, ctx: Context): void {
  for (const peer of ctx.peers) ctx.send(peer, message);
}
