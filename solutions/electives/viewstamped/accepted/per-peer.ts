// Keeps one record per peer. Each entry carries its view, so moving to another view needn't clear the records. A backup
// sends its DoViewChange once, and repeats its StartViewChange with it. After discarding a response, a recovering
// replica checks again whether it can finish.
import type {
  DoViewChange,
  NodeId,
  Received,
  Recovery,
  RecoveryResponse,
  StartView,
  StartViewChange,
  VrContext,
  VrState,
} from '#harness';

interface Peer {
  movedTo?: number;
  vote?: DoViewChange;
  answer?: RecoveryResponse;
}

function peer(state: VrState, id: NodeId): Readonly<Peer> {
  return (state.own[id] as Peer | undefined) ?? {};
}

function updatePeer(state: VrState, id: NodeId, update: Peer): void {
  state.own[id] = { ...peer(state, id), ...update };
}

/** Moves to `view` if it is higher. Returns whether this replica is now changing to `view`. */
function joinViewChange(state: VrState, view: number, ctx: VrContext): boolean {
  if (state.status !== 'recovering' && view > state.view) {
    state.view = view;
    state.status = 'view-change';
    ctx.broadcast({ type: 'StartViewChange', view });
  }
  return state.status === 'view-change' && state.view === view;
}

function enterView(state: VrState, view: number, log: VrState['log'], committed: number): void {
  Object.assign(state, {
    status: 'normal',
    view,
    lastNormalView: view,
    log,
    commitNumber: Math.max(committed, state.commitNumber),
  });
}

function tryRecover(state: VrState, ctx: VrContext): void {
  const views = ctx.peers.flatMap((id) => peer(state, id).answer?.view ?? []);
  if (views.length <= ctx.f) return;
  const view = Math.max(...views);
  const { answer } = peer(state, ctx.primaryOf(view));
  if (answer?.view === view && answer.log !== undefined) enterView(state, view, answer.log, answer.commitNumber ?? 0);
}

export function onTimeout(state: VrState, ctx: VrContext): void {
  if (state.status === 'recovering') ctx.broadcast({ type: 'Recovery', nonce: state.nonce });
  else joinViewChange(state, state.view + 1, ctx);
}

export function onStartViewChange(state: VrState, message: Received<StartViewChange>, ctx: VrContext): void {
  const { view, replica } = message;
  if (!joinViewChange(state, view, ctx) || ctx.primaryOf(view) === ctx.id || state.own['votedIn'] === view) return;
  updatePeer(state, replica, { movedTo: view });
  if (ctx.peers.filter((id) => peer(state, id).movedTo === view).length < ctx.f) return;
  state.own['votedIn'] = view;
  const { log, lastNormalView, commitNumber } = state;
  ctx.send(ctx.primaryOf(view), { type: 'DoViewChange', view, log, lastNormalView, commitNumber });
  ctx.broadcast({ type: 'StartViewChange', view });
}

export function onDoViewChange(state: VrState, message: Received<DoViewChange>, ctx: VrContext): void {
  const { view, replica } = message;
  if (!joinViewChange(state, view, ctx) || ctx.primaryOf(view) !== ctx.id) return;
  updatePeer(state, replica, { vote: message });
  const votes = ctx.peers.flatMap((id) => peer(state, id).vote ?? []).filter((vote) => vote.view === view);
  if (votes.length < ctx.f) return;
  let { log, lastNormalView, commitNumber } = state;
  for (const vote of votes) {
    commitNumber = Math.max(commitNumber, vote.commitNumber);
    if (
      vote.lastNormalView > lastNormalView ||
      (vote.lastNormalView === lastNormalView && vote.log.length > log.length)
    ) {
      ({ log, lastNormalView } = vote);
    }
  }
  enterView(state, view, log, commitNumber);
  ctx.broadcast({ type: 'StartView', view, log, commitNumber });
}

export function onStartView(state: VrState, message: Received<StartView>, _ctx: VrContext): void {
  if (state.status === 'recovering') return;
  const lowest = state.status === 'normal' ? state.view + 1 : state.view;
  if (message.view >= lowest) enterView(state, message.view, message.log, message.commitNumber);
}

export function onMissedView(_state: VrState, view: number, ctx: VrContext): void {
  ctx.send(ctx.primaryOf(view), { type: 'GetState', view });
}

export function onRecovery(state: VrState, message: Received<Recovery>, ctx: VrContext): void {
  if (state.status !== 'normal') return;
  const { view, log, commitNumber } = state;
  const { replica, nonce } = message;
  if (ctx.primaryOf(view) === ctx.id) ctx.send(replica, { type: 'RecoveryResponse', view, nonce, log, commitNumber });
  else ctx.send(replica, { type: 'RecoveryResponse', view, nonce });
}

export function onRecoveryResponse(state: VrState, message: Received<RecoveryResponse>, ctx: VrContext): void {
  if (state.status !== 'recovering' || message.nonce !== state.nonce) return;
  const { answer } = peer(state, message.replica);
  if (answer === undefined || message.view >= answer.view) updatePeer(state, message.replica, { answer: message });
  tryRecover(state, ctx);
}

export function onPeerRestarted(state: VrState, replica: NodeId, ctx: VrContext): void {
  state.own[replica] = {};
  if (state.status === 'recovering') tryRecover(state, ctx);
}
