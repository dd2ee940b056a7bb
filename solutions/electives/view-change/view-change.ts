import type {
  Assignment,
  NewView,
  NodeId,
  PreparedCertificate,
  Signed,
  ViewChange,
  ViewChangeContext,
  ViewChangeState,
  ViewPrePrepare,
} from '#harness';

/** Returns this replica's signed VIEW-CHANGE for `view`. */
export function makeViewChange(state: ViewChangeState, view: number, ctx: ViewChangeContext): Signed<ViewChange> {
  return ctx.sign({ type: 'view-change' as const, view, checkpoint: state.checkpoint, prepared: state.prepared });
}

/** Whether a VIEW-CHANGE proves all of its claims. */
export function isValidViewChange(
  state: ViewChangeState,
  message: Signed<ViewChange>,
  ctx: ViewChangeContext,
): boolean {
  if (!ctx.verify(message) || !ctx.isStable(message.checkpoint)) return false;
  return message.prepared.every((certificate) => {
    const { view, seq } = certificate.prePrepare;
    return view < message.view && seq > message.checkpoint.seq && isValidCertificate(state, certificate, ctx);
  });
}

function isValidCertificate(
  state: ViewChangeState,
  { prePrepare, prepares }: PreparedCertificate,
  ctx: ViewChangeContext,
): boolean {
  const { view, seq, digest } = prePrepare;
  const matching = prepares.filter((one) => one.view === view && one.seq === seq && one.digest === digest);
  const votes = matching.filter((one) => ctx.verify(one) && one.signer !== ctx.primaryOf(view));
  return isValidPrePrepare(prePrepare, ctx) && countSigners(votes) >= 2 * state.config.f;
}

function isValidPrePrepare(prePrepare: Signed<ViewPrePrepare>, ctx: ViewChangeContext): boolean {
  return isFromPrimary(prePrepare, ctx) && prePrepare.digest === ctx.digest(prePrepare.request);
}

function isFromPrimary(signed: Signed<{ readonly view: number }>, ctx: ViewChangeContext): boolean {
  return signed.signer === ctx.primaryOf(signed.view) && ctx.verify(signed);
}

function countSigners(messages: readonly Signed<object>[]): number {
  return new Set(messages.map(({ signer }) => signer)).size;
}

/** Returns what a view that starts from these valid messages must propose, by ascending sequence number. */
export function planNewView(viewChanges: readonly Signed<ViewChange>[]): readonly Assignment[] {
  const latest = new Map<number, ViewPrePrepare>();
  for (const { prePrepare } of viewChanges.flatMap(({ prepared }) => prepared)) {
    const known = latest.get(prePrepare.seq);
    if (!known || prePrepare.view > known.view) latest.set(prePrepare.seq, prePrepare);
  }
  const stable = Math.max(...viewChanges.map(({ checkpoint }) => checkpoint.seq));
  const last = Math.max(...latest.keys());
  const plan: Assignment[] = [];
  for (let seq = stable + 1; seq <= last; seq++) plan.push({ seq, request: latest.get(seq)?.request ?? null });
  return plan;
}

/** Whether a NEW-VIEW is one that a correct primary could have sent. */
export function isValidNewView(state: ViewChangeState, message: Signed<NewView>, ctx: ViewChangeContext): boolean {
  const { view, viewChanges, prePrepares } = message;
  if (!isFromPrimary(message, ctx) || countSigners(viewChanges) < state.config.quorum) return false;
  if (!viewChanges.every((one) => one.view === view && isValidViewChange(state, one, ctx))) return false;
  if (!prePrepares.every((one) => one.view === view && isValidPrePrepare(one, ctx))) return false;
  const proposed = prePrepares.map(({ seq, request }) => ({ seq, request }));
  return ctx.digest(proposed) === ctx.digest(planNewView(viewChanges));
}

/** Called when the timer expires, in normal status or during a view change. */
export function onTimeout(state: ViewChangeState, ctx: ViewChangeContext): void {
  moveTo(state, state.view + 1, ctx);
}

/** Handles a VIEW-CHANGE, which has not been checked. */
export function onViewChange(state: ViewChangeState, message: Signed<ViewChange>, ctx: ViewChangeContext): void {
  const highest = highestViewChanges(state);
  if (message.view <= (highest[message.signer]?.view ?? 0)) return;
  if (!isValidViewChange(state, message, ctx)) return;
  highest[message.signer] = message;

  const views = Object.values(highest).map(({ view }) => view);
  const supported = views.sort((a, b) => b - a)[state.config.f] ?? 0;
  if (supported > state.view) moveTo(state, supported, ctx);
  if (state.status !== 'changing') return;

  const received = Object.values(highest).sort((a, b) => (a.signer < b.signer ? -1 : 1));
  if (received.filter(({ view }) => view >= state.view).length >= state.config.quorum) ctx.startTimer();
  const current = received.filter(({ view }) => view === state.view);
  if (ctx.id === ctx.primaryOf(state.view) && current.length >= state.config.quorum)
    startView(state.view, current, ctx);
}

/** Handles a NEW-VIEW, which has not been checked. */
export function onNewView(state: ViewChangeState, message: Signed<NewView>, ctx: ViewChangeContext): void {
  const isAwaited = message.view === state.view && state.status === 'changing';
  if ((isAwaited || message.view > state.view) && isValidNewView(state, message, ctx)) ctx.enterView(message);
}

function moveTo(state: ViewChangeState, view: number, ctx: ViewChangeContext): void {
  state.view = view;
  state.status = 'changing';
  state.timeoutMs *= 2;
  ctx.stopTimer();
  const own = makeViewChange(state, view, ctx);
  highestViewChanges(state)[ctx.id] = own;
  ctx.broadcast(own);
}

function startView(view: number, viewChanges: readonly Signed<ViewChange>[], ctx: ViewChangeContext): void {
  const prePrepares = planNewView(viewChanges).map(({ seq, request }) =>
    ctx.sign({ type: 'pre-prepare' as const, view, seq, digest: ctx.digest(request), request }),
  );
  const newView = ctx.sign({ type: 'new-view' as const, view, viewChanges, prePrepares });
  ctx.broadcast(newView);
  ctx.enterView(newView);
}

/** One message per replica, so that a faulty one can neither count twice nor fill the memory. */
function highestViewChanges(state: ViewChangeState): Record<NodeId, Signed<ViewChange>> {
  return (state.own['viewChanges'] ??= {}) as Record<NodeId, Signed<ViewChange>>;
}
