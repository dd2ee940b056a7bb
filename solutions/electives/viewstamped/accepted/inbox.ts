// One inbox holds the last message to arrive of each type and sender, and one function acts on whatever it contains.
// The primary counts itself only after f StartViewChanges, backups repeat their DoViewChange, and a restart erases all of a peer's messages.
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

function keep(state: VrState, stored: Stored): void {
  state.own['inbox'] = [
    stored,
    ...inbox(state).filter((old) => old.type !== stored.type || old.replica !== stored.replica),
  ];
}

function isOpen(state: VrState, view: number): boolean {
  return state.status !== 'recovering' && view >= state.view && view > state.lastNormalView;
}

function move(state: VrState, view: number, ctx: VrContext): void {
  state.view = view;
  state.status = 'view-change';
  state.own['inbox'] = [];
  ctx.broadcast({ type: 'StartViewChange', view });
}

function install(state: VrState, start: Omit<StartView, 'type'>): void {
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
  const mine: DoViewChange = { type: 'DoViewChange', view, log, lastNormalView, commitNumber };
  if (ctx.primaryOf(view) !== ctx.id) {
    ctx.send(ctx.primaryOf(view), mine);
    return;
  }
  const votes = [
    ...inbox(state).filter((stored): stored is Received<DoViewChange> => stored.type === 'DoViewChange'),
    mine,
  ];
  if (votes.length <= ctx.f) return;
  const [best = mine] = votes.sort((a, b) => b.lastNormalView - a.lastNormalView || b.log.length - a.log.length);
  const start: StartView = {
    type: 'StartView',
    view,
    log: best.log,
    commitNumber: Math.max(...votes.map((vote) => vote.commitNumber)),
  };
  install(state, start);
  ctx.broadcast(start);
}

function takePart(state: VrState, stored: Stored, ctx: VrContext): void {
  if (!isOpen(state, stored.view)) return;
  if (stored.view > state.view) move(state, stored.view, ctx);
  keep(state, stored);
  advance(state, ctx);
}

export function onTimeout(state: VrState, ctx: VrContext): void {
  if (state.status !== 'recovering') move(state, state.view + 1, ctx);
  else ctx.broadcast({ type: 'Recovery', nonce: state.nonce });
}

export function onStartViewChange(state: VrState, message: Received<StartViewChange>, ctx: VrContext): void {
  takePart(state, message, ctx);
}

export function onDoViewChange(state: VrState, message: Received<DoViewChange>, ctx: VrContext): void {
  takePart(state, message, ctx);
}

export function onStartView(state: VrState, message: Received<StartView>, _ctx: VrContext): void {
  if (isOpen(state, message.view)) install(state, message);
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
  keep(state, message);
  const answers = inbox(state).filter(
    (stored): stored is Received<RecoveryResponse> => stored.type === 'RecoveryResponse',
  );
  const view = Math.max(...answers.map((answer) => answer.view));
  const source = answers.find((answer) => answer.replica === ctx.primaryOf(view));
  if (answers.length > ctx.f && source?.view === view && source.log !== undefined) {
    install(state, { view, log: source.log, commitNumber: source.commitNumber ?? 0 });
  }
}

export function onPeerRestarted(state: VrState, replica: NodeId, _ctx: VrContext): void {
  state.own['inbox'] = inbox(state).filter((stored) => stored.replica !== replica);
}
