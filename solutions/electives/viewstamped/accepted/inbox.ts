// One inbox holds the latest message of each type and sender, and one function acts on its contents. The primary counts
// itself only after f StartViewChanges, and backups repeat their DoViewChange. When a peer restarts, all its messages
// are discarded.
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

type Stored = Received<StartViewChange> | Received<DoViewChange> | Received<RecoveryResponse>;

function inbox(state: VrState): readonly Stored[] {
  return (state.own['inbox'] as Stored[] | undefined) ?? [];
}

function store(state: VrState, stored: Stored): void {
  state.own['inbox'] = [
    stored,
    ...inbox(state).filter((old) => old.type !== stored.type || old.replica !== stored.replica),
  ];
}

function canEnter(state: VrState, view: number): boolean {
  return state.status !== 'recovering' && view >= state.view && view > state.lastNormalView;
}

function moveTo(state: VrState, view: number, ctx: VrContext): void {
  state.view = view;
  state.status = 'view-change';
  state.own['inbox'] = [];
  ctx.broadcast({ type: 'StartViewChange', view });
}

function enterView(state: VrState, start: Omit<StartView, 'type'>): void {
  state.status = 'normal';
  state.view = start.view;
  state.lastNormalView = start.view;
  state.log = start.log;
  if (start.commitNumber > state.commitNumber) state.commitNumber = start.commitNumber;
  state.own['inbox'] = [];
}

function advance(state: VrState, ctx: VrContext): void {
  if (inbox(state).filter((stored) => stored.type === 'StartViewChange').length < ctx.f) return;
  const { view, log, lastNormalView, commitNumber } = state;
  const ownVote: DoViewChange = { type: 'DoViewChange', view, log, lastNormalView, commitNumber };
  if (ctx.primaryOf(view) !== ctx.id) {
    ctx.send(ctx.primaryOf(view), ownVote);
    return;
  }
  const votes = [
    ...inbox(state).filter((stored): stored is Received<DoViewChange> => stored.type === 'DoViewChange'),
    ownVote,
  ];
  if (votes.length <= ctx.f) return;
  const [best = ownVote] = votes.sort((a, b) => b.lastNormalView - a.lastNormalView || b.log.length - a.log.length);
  const start: StartView = {
    type: 'StartView',
    view,
    log: best.log,
    commitNumber: Math.max(...votes.map((vote) => vote.commitNumber)),
  };
  enterView(state, start);
  ctx.broadcast(start);
}

function onViewChangeMessage(state: VrState, stored: Stored, ctx: VrContext): void {
  if (!canEnter(state, stored.view)) return;
  if (stored.view > state.view) moveTo(state, stored.view, ctx);
  store(state, stored);
  advance(state, ctx);
}

export function onTimeout(state: VrState, ctx: VrContext): void {
  if (state.status !== 'recovering') moveTo(state, state.view + 1, ctx);
  else ctx.broadcast({ type: 'Recovery', nonce: state.nonce });
}

export function onStartViewChange(state: VrState, message: Received<StartViewChange>, ctx: VrContext): void {
  onViewChangeMessage(state, message, ctx);
}

export function onDoViewChange(state: VrState, message: Received<DoViewChange>, ctx: VrContext): void {
  onViewChangeMessage(state, message, ctx);
}

export function onStartView(state: VrState, message: Received<StartView>, _ctx: VrContext): void {
  if (canEnter(state, message.view)) enterView(state, message);
}

export function onMissedView(_state: VrState, view: number, ctx: VrContext): void {
  ctx.send(ctx.primaryOf(view), { type: 'GetState', view });
}

export function onRecovery(state: VrState, message: Received<Recovery>, ctx: VrContext): void {
  const { status, view, log, commitNumber } = state;
  if (status !== 'normal') return;
  const extra = ctx.primaryOf(view) === ctx.id ? { log, commitNumber } : {};
  ctx.send(message.replica, { type: 'RecoveryResponse', view, nonce: message.nonce, ...extra });
}

export function onRecoveryResponse(state: VrState, message: Received<RecoveryResponse>, ctx: VrContext): void {
  if (state.status !== 'recovering' || message.nonce !== state.nonce) return;
  store(state, message);
  const responses = inbox(state).filter(
    (stored): stored is Received<RecoveryResponse> => stored.type === 'RecoveryResponse',
  );
  const view = Math.max(...responses.map((response) => response.view));
  const source = responses.find((response) => response.replica === ctx.primaryOf(view));
  if (responses.length > ctx.f && source?.view === view && source.log !== undefined) {
    enterView(state, { view, log: source.log, commitNumber: source.commitNumber ?? 0 });
  }
}

export function onPeerRestarted(state: VrState, replica: NodeId, _ctx: VrContext): void {
  state.own['inbox'] = inbox(state).filter((stored) => stored.replica !== replica);
}
