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

/** What the other replicas have sent for the current view change or recovery. */
interface Collected {
  readonly joined: Set<NodeId>;
  readonly logs: Map<NodeId, DoViewChange>;
  readonly responses: Map<NodeId, RecoveryResponse>;
}

/** Called after 200 ms without an active primary, and right after a restart. */
export function onTimeout(state: VrState, ctx: VrContext): void {
  if (state.status === 'recovering') ctx.broadcast({ type: 'Recovery', nonce: state.nonce });
  else join(state, state.view + 1, ctx);
}

/** Handles another replica's announcement that it has moved to a view. */
export function onStartViewChange(state: VrState, message: Received<StartViewChange>, ctx: VrContext): void {
  if (!join(state, message.view, ctx)) return;
  const { joined } = collected(state);
  joined.add(message.replica);
  const primary = ctx.primaryOf(state.view);
  if (joined.size === ctx.f && primary !== ctx.id) ctx.send(primary, ownReport(state));
}

/** Handles a log that was sent to this replica as the primary of `message.view`. */
export function onDoViewChange(state: VrState, message: Received<DoViewChange>, ctx: VrContext): void {
  if (!join(state, message.view, ctx)) return;
  const { logs } = collected(state);
  logs.set(message.replica, message);
  if (logs.size < ctx.f) return;
  const reports = [ownReport(state), ...logs.values()];
  const best = reports.reduce((a, b) => (isMoreRecent(b, a) ? b : a));
  const commitNumber = Math.max(...reports.map((report) => report.commitNumber));
  const start: StartView = { type: 'StartView', view: state.view, log: best.log, commitNumber };
  enter(state, start);
  ctx.broadcast(start);
}

/** Handles a primary's log, which may be late or a duplicate. */
export function onStartView(state: VrState, message: Received<StartView>, _ctx: VrContext): void {
  if (state.status === 'recovering' || message.view < state.view) return;
  if (message.view > state.view || state.status === 'view-change') enter(state, message);
}

/** Called when `view` has started, and this replica has not entered it. */
export function onMissedView(_state: VrState, view: number, ctx: VrContext): void {
  ctx.send(ctx.primaryOf(view), { type: 'GetState', view });
}

/** Handles the request of a replica that has restarted. */
export function onRecovery(state: VrState, message: Received<Recovery>, ctx: VrContext): void {
  if (state.status !== 'normal') return;
  const { view, log, commitNumber } = state;
  const response: RecoveryResponse = { type: 'RecoveryResponse', view, nonce: message.nonce };
  ctx.send(message.replica, ctx.primaryOf(view) === ctx.id ? { ...response, log, commitNumber } : response);
}

/** Handles a response to this or an earlier recovery. */
export function onRecoveryResponse(state: VrState, message: Received<RecoveryResponse>, ctx: VrContext): void {
  if (state.status !== 'recovering' || message.nonce !== state.nonce) return;
  const { responses } = collected(state);
  if (message.view < (responses.get(message.replica)?.view ?? 0)) return;
  responses.set(message.replica, message);
  if (responses.size <= ctx.f) return;
  const view = Math.max(...[...responses.values()].map((response) => response.view));
  const primary = responses.get(ctx.primaryOf(view));
  if (primary?.view === view) enter(state, { view, log: primary.log ?? [], commitNumber: primary.commitNumber ?? 0 });
}

/** Called when `replica` turns out to have restarted since it sent its earlier messages. */
export function onPeerRestarted(state: VrState, replica: NodeId, _ctx: VrContext): void {
  if (state.status === 'view-change') collected(state).logs.delete(replica);
  if (state.status === 'recovering') collected(state).responses.delete(replica);
}

/** Moves to `view` if it is higher. Returns whether this replica is now changing to it. */
function join(state: VrState, view: number, ctx: VrContext): boolean {
  if (view > state.view && state.status !== 'recovering') {
    state.view = view;
    state.status = 'view-change';
    delete state.own['collected'];
    ctx.broadcast({ type: 'StartViewChange', view });
  }
  return view === state.view && state.status === 'view-change';
}

function enter(state: VrState, source: Omit<StartView, 'type'>): void {
  state.view = source.view;
  state.lastNormalView = source.view;
  state.status = 'normal';
  state.log = source.log;
  state.commitNumber = Math.max(state.commitNumber, source.commitNumber);
  state.own = {};
}

function ownReport({ view, log, lastNormalView, commitNumber }: VrState): DoViewChange {
  return { type: 'DoViewChange', view, log, lastNormalView, commitNumber };
}

function isMoreRecent(a: DoViewChange, b: DoViewChange): boolean {
  if (a.lastNormalView !== b.lastNormalView) return a.lastNormalView > b.lastNormalView;
  return a.log.length > b.log.length;
}

function collected(state: VrState): Collected {
  return (state.own['collected'] ??= { joined: new Set(), logs: new Map(), responses: new Map() }) as Collected;
}
