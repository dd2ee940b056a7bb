// Follows the paper: logs every VIEW-CHANGE, catches up in several moves, and doesn't double the timeout on leaving
// normal operation. Any duplicate or invalid vote makes the whole message invalid.
import type {
  Assignment,
  NewView,
  PreparedCertificate,
  Signed,
  ViewChange,
  ViewChangeContext,
  ViewChangeState,
} from '#harness';

type Proposal = Omit<PreparedCertificate['prePrepare'], 'signer' | 'signature'>;
type Vote = { readonly signer: string };

const countSigners = (votes: readonly Vote[]): number => new Set(votes.map((vote) => vote.signer)).size;
const areEnough = (votes: readonly Vote[], needed: number): boolean =>
  votes.length >= needed && countSigners(votes) === votes.length;
const logOf = (state: ViewChangeState): readonly Signed<ViewChange>[] =>
  (state.own['log'] ?? []) as Signed<ViewChange>[];

function record(state: ViewChangeState, message: Signed<ViewChange>): void {
  if (logOf(state).some((report) => report.signer === message.signer && report.view === message.view)) return;
  state.own['log'] = [...logOf(state), message].filter((report) => report.view >= state.view);
}

function isFromPrimary(message: Signed<{ readonly view: number }>, ctx: ViewChangeContext): boolean {
  return message.signer === ctx.primaryOf(message.view) && ctx.verify(message);
}

export function makeViewChange(state: ViewChangeState, view: number, ctx: ViewChangeContext): Signed<ViewChange> {
  const { checkpoint, prepared } = state;
  return ctx.sign<ViewChange>({ type: 'view-change', view, checkpoint, prepared });
}

export function isValidViewChange(
  state: ViewChangeState,
  message: Signed<ViewChange>,
  ctx: ViewChangeContext,
): boolean {
  const isValidCertificate = ({ prePrepare, prepares }: PreparedCertificate): boolean =>
    prePrepare.view < message.view &&
    prePrepare.seq > message.checkpoint.seq &&
    isFromPrimary(prePrepare, ctx) &&
    prePrepare.digest === ctx.digest(prePrepare.request) &&
    areEnough(prepares, 2 * state.config.f) &&
    prepares.every(
      (vote) =>
        ctx.verify(vote) &&
        vote.signer !== prePrepare.signer &&
        vote.view === prePrepare.view &&
        vote.seq === prePrepare.seq &&
        vote.digest === prePrepare.digest,
    );
  return ctx.verify(message) && ctx.isStable(message.checkpoint) && message.prepared.every(isValidCertificate);
}

export function planNewView(viewChanges: readonly Signed<ViewChange>[]): readonly Assignment[] {
  const newestFirst = viewChanges
    .flatMap((report) => report.prepared)
    .map((certificate) => certificate.prePrepare)
    .sort((a, b) => b.view - a.view);
  const low = viewChanges.reduce((max, report) => Math.max(max, report.checkpoint.seq), 0);
  const high = newestFirst.reduce((max, prePrepare) => Math.max(max, prePrepare.seq), low);
  return Array.from({ length: high - low }, (_, index) => low + 1 + index).map((seq) => ({
    seq,
    request: newestFirst.find((prePrepare) => prePrepare.seq === seq)?.request ?? null,
  }));
}

function proposals(view: number, viewChanges: readonly Signed<ViewChange>[], ctx: ViewChangeContext): Proposal[] {
  return planNewView(viewChanges).map(({ seq, request }) => ({
    type: 'pre-prepare',
    view,
    seq,
    digest: ctx.digest(request),
    request,
  }));
}

export function isValidNewView(state: ViewChangeState, message: Signed<NewView>, ctx: ViewChangeContext): boolean {
  const contents = message.prePrepares.map(({ type, view, seq, digest, request }) => ({
    type,
    view,
    seq,
    digest,
    request,
  }));
  return (
    isFromPrimary(message, ctx) &&
    areEnough(message.viewChanges, state.config.quorum) &&
    message.viewChanges.every((report) => report.view === message.view && isValidViewChange(state, report, ctx)) &&
    message.prePrepares.every((prePrepare) => isFromPrimary(prePrepare, ctx)) &&
    ctx.digest(contents) === ctx.digest(proposals(message.view, message.viewChanges, ctx))
  );
}

function moveTo(state: ViewChangeState, view: number, ctx: ViewChangeContext): void {
  ctx.stopTimer();
  if (state.status === 'changing') state.timeoutMs *= 2;
  state.status = 'changing';
  state.view = view;
  const message = makeViewChange(state, view, ctx);
  record(state, message);
  ctx.broadcast(message);
}

function advance(state: ViewChangeState, ctx: ViewChangeContext): void {
  const ahead = (): Signed<ViewChange>[] =>
    logOf(state).filter((report) => report.view > state.view && report.signer !== ctx.id);
  while (countSigners(ahead()) > state.config.f) moveTo(state, Math.min(...ahead().map((report) => report.view)), ctx);
  const { view, status, config } = state;
  if (status === 'normal' || countSigners(logOf(state).filter((report) => report.view >= view)) < config.quorum) return;
  ctx.startTimer();
  const viewChanges = logOf(state).filter((report) => report.view === view);
  if (ctx.primaryOf(view) !== ctx.id || viewChanges.length < config.quorum) return;
  const prePrepares = proposals(view, viewChanges, ctx).map((proposal) => ctx.sign(proposal));
  const newView = ctx.sign<NewView>({ type: 'new-view', view, viewChanges, prePrepares });
  ctx.broadcast(newView);
  ctx.enterView(newView);
}

export function onTimeout(state: ViewChangeState, ctx: ViewChangeContext): void {
  moveTo(state, state.view + 1, ctx);
  advance(state, ctx);
}

export function onViewChange(state: ViewChangeState, message: Signed<ViewChange>, ctx: ViewChangeContext): void {
  if (message.view < state.view || !isValidViewChange(state, message, ctx)) return;
  record(state, message);
  advance(state, ctx);
}

export function onNewView(state: ViewChangeState, message: Signed<NewView>, ctx: ViewChangeContext): void {
  const lowest = state.status === 'changing' ? state.view : state.view + 1;
  if (message.view >= lowest && isValidNewView(state, message, ctx)) ctx.enterView(message);
}
