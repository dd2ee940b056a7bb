// Ranks the other replicas by their highest VIEW-CHANGE, so that each threshold is a position in that ranking. It
// ignores extra invalid votes in certificates and NEW-VIEWs, and sends certificates in descending order.
import type {
  Assignment,
  NewView,
  PreparedCertificate,
  Signed,
  ViewChange,
  ViewChangeContext,
  ViewChangeState,
} from '#harness';

interface Memory {
  mine: Signed<ViewChange> | null;
  ranking: Signed<ViewChange>[];
}

function memory(state: ViewChangeState): Memory {
  state.own['memory'] ??= { mine: null, ranking: [] };
  return state.own['memory'] as Memory;
}

/** Returns the highest view that `count` other replicas have reached, or -1. */
function reachedBy(state: ViewChangeState, count: number): number {
  return memory(state).ranking[count - 1]?.view ?? -1;
}

function firstPerSigner<Vote extends { readonly signer: string }>(votes: readonly Vote[]): Vote[] {
  return votes.filter((vote, index) => votes.findIndex((other) => other.signer === vote.signer) === index);
}

function isValidPrePrepare(proposal: PreparedCertificate['prePrepare'], ctx: ViewChangeContext): boolean {
  return (
    ctx.verify(proposal) &&
    proposal.signer === ctx.primaryOf(proposal.view) &&
    proposal.digest === ctx.digest(proposal.request)
  );
}

export function makeViewChange(state: ViewChangeState, view: number, ctx: ViewChangeContext): Signed<ViewChange> {
  const prepared = [...state.prepared].sort((a, b) => b.prePrepare.seq - a.prePrepare.seq);
  return ctx.sign<ViewChange>({ type: 'view-change', view, checkpoint: state.checkpoint, prepared });
}

export function isValidViewChange(
  state: ViewChangeState,
  message: Signed<ViewChange>,
  ctx: ViewChangeContext,
): boolean {
  for (const { prePrepare, prepares } of message.prepared) {
    const { view, seq, digest, signer } = prePrepare;
    if (view >= message.view || seq <= message.checkpoint.seq || !isValidPrePrepare(prePrepare, ctx)) return false;
    const votes = prepares.filter(
      (vote) =>
        vote.signer !== signer && vote.view === view && vote.seq === seq && vote.digest === digest && ctx.verify(vote),
    );
    if (firstPerSigner(votes).length < 2 * state.config.f) return false;
  }
  return ctx.verify(message) && ctx.isStable(message.checkpoint);
}

export function planNewView(viewChanges: readonly Signed<ViewChange>[]): readonly Assignment[] {
  const first = 1 + Math.max(0, ...viewChanges.map((report) => report.checkpoint.seq));
  const oldestFirst = viewChanges
    .flatMap((report) => report.prepared)
    .map((certificate) => certificate.prePrepare)
    .sort((a, b) => a.view - b.view);
  const plan: Assignment[] = [];
  for (const { seq, request } of oldestFirst) {
    while (first + plan.length < seq) plan.push({ seq: first + plan.length, request: null });
    if (seq >= first) plan[seq - first] = { seq, request };
  }
  return plan;
}

function countedVotes(state: ViewChangeState, message: NewView, ctx: ViewChangeContext): Signed<ViewChange>[] {
  return firstPerSigner(
    message.viewChanges.filter((report) => report.view === message.view && isValidViewChange(state, report, ctx)),
  );
}

export function isValidNewView(state: ViewChangeState, message: Signed<NewView>, ctx: ViewChangeContext): boolean {
  if (message.signer !== ctx.primaryOf(message.view) || !ctx.verify(message)) return false;
  const votes = countedVotes(state, message, ctx);
  if (votes.length < state.config.quorum) return false;
  const proposed = message.prePrepares.map(({ seq, request }) => ({ seq, request }));
  return (
    message.prePrepares.every((proposal) => proposal.view === message.view && isValidPrePrepare(proposal, ctx)) &&
    ctx.digest(proposed) === ctx.digest(planNewView(votes))
  );
}

function tryStartView(state: ViewChangeState, ctx: ViewChangeContext): void {
  const { view, config } = state;
  const { mine, ranking } = memory(state);
  if (mine === null || ctx.primaryOf(view) !== ctx.id) return;
  const viewChanges = [mine, ...ranking].filter((report) => report.view === view).slice(0, config.quorum);
  if (viewChanges.length < config.quorum) return;
  const prePrepares = planNewView(viewChanges).map((assignment) =>
    ctx.sign({ type: 'pre-prepare' as const, view, ...assignment, digest: ctx.digest(assignment.request) }),
  );
  const newView = ctx.sign<NewView>({ type: 'new-view', view, viewChanges, prePrepares });
  ctx.broadcast(newView);
  ctx.enterView(newView);
}

function advanceTo(state: ViewChangeState, target: number, ctx: ViewChangeContext): void {
  if (target > state.view) {
    const mine = makeViewChange(state, target, ctx);
    memory(state).mine = mine;
    state.view = target;
    state.status = 'changing';
    state.timeoutMs *= 2;
    ctx.stopTimer();
    ctx.broadcast(mine);
  }
  if (state.status === 'changing' && reachedBy(state, 2 * state.config.f) >= state.view) {
    ctx.startTimer();
    tryStartView(state, ctx);
  }
}

export function onTimeout(state: ViewChangeState, ctx: ViewChangeContext): void {
  advanceTo(state, state.view + 1, ctx);
}

export function onViewChange(state: ViewChangeState, message: Signed<ViewChange>, ctx: ViewChangeContext): void {
  if (message.signer === ctx.id || !isValidViewChange(state, message, ctx)) return;
  const own = memory(state);
  own.ranking = firstPerSigner([message, ...own.ranking].sort((a, b) => b.view - a.view));
  advanceTo(state, reachedBy(state, state.config.f + 1), ctx);
}

export function onNewView(state: ViewChangeState, message: Signed<NewView>, ctx: ViewChangeContext): void {
  if (message.view < state.view || ctx.primaryOf(message.view) === ctx.id) return;
  if (message.view === state.view && state.status === 'normal') return;
  if (isValidNewView(state, message, ctx)) ctx.enterView(message);
}
