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

const signers = (votes: readonly Vote[]): number => new Set(votes.map((vote) => vote.signer)).size;
const areEnough = (votes: readonly Vote[], needed: number): boolean =>
  votes.length >= needed && signers(votes) === votes.length;
const logOf = (state: ViewChangeState): readonly Signed<ViewChange>[] =>
  (state.own['log'] ?? []) as Signed<ViewChange>[];

function record(state: ViewChangeState, message: Signed<ViewChange>): void {
  if (logOf(state).some((one) => one.signer === message.signer && one.view === message.view)) return;
  state.own['log'] = [...logOf(state), message].filter((one) => one.view >= state.view);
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
  const holds = ({ prePrepare: head, prepares }: PreparedCertificate): boolean =>
    head.view < message.view &&
    head.seq > message.checkpoint.seq &&
    isFromPrimary(head, ctx) &&
    head.digest === ctx.digest(head.request) &&
    areEnough(prepares, 2 * state.config.f) &&
    prepares.every(
      (vote) =>
        ctx.verify(vote) &&
        vote.signer !== head.signer &&
        vote.view === head.view &&
        vote.seq === head.seq &&
        vote.digest === head.digest,
    );
  return ctx.verify(message) && ctx.isStable(message.checkpoint) && message.prepared.every(holds);
}

export function planNewView(viewChanges: readonly Signed<ViewChange>[]): readonly Assignment[] {
  const newestFirst = viewChanges
    .flatMap((one) => one.prepared)
    .map((one) => one.prePrepare)
    .sort((a, b) => b.view - a.view);
  const low = viewChanges.reduce((max, one) => Math.max(max, one.checkpoint.seq), 0);
  const high = newestFirst.reduce((max, one) => Math.max(max, one.seq), low);
  return Array.from({ length: high - low }, (_, index) => low + 1 + index).map((seq) => ({
    seq,
    request: newestFirst.find((one) => one.seq === seq)?.request ?? null,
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
    message.viewChanges.every((one) => one.view === message.view && isValidViewChange(state, one, ctx)) &&
    message.prePrepares.every((one) => isFromPrimary(one, ctx)) &&
    ctx.digest(contents) === ctx.digest(proposals(message.view, message.viewChanges, ctx))
  );
}

function move(state: ViewChangeState, view: number, ctx: ViewChangeContext): void {
  ctx.stopTimer();
  if (state.status === 'changing') state.timeoutMs *= 2;
  state.status = 'changing';
  state.view = view;
  const message = makeViewChange(state, view, ctx);
  record(state, message);
  ctx.broadcast(message);
}

function settle(state: ViewChangeState, ctx: ViewChangeContext): void {
  const ahead = (): Signed<ViewChange>[] =>
    logOf(state).filter((one) => one.view > state.view && one.signer !== ctx.id);
  while (signers(ahead()) > state.config.f) move(state, Math.min(...ahead().map((one) => one.view)), ctx);
  const { view, status, config } = state;
  if (status === 'normal' || signers(logOf(state).filter((one) => one.view >= view)) < config.quorum) return;
  ctx.startTimer();
  const viewChanges = logOf(state).filter((one) => one.view === view);
  if (ctx.primaryOf(view) !== ctx.id || viewChanges.length < config.quorum) return;
  const prePrepares = proposals(view, viewChanges, ctx).map((one) => ctx.sign(one));
  const newView = ctx.sign<NewView>({ type: 'new-view', view, viewChanges, prePrepares });
  ctx.broadcast(newView);
  ctx.enterView(newView);
}

export function onTimeout(state: ViewChangeState, ctx: ViewChangeContext): void {
  move(state, state.view + 1, ctx);
  settle(state, ctx);
}

export function onViewChange(state: ViewChangeState, message: Signed<ViewChange>, ctx: ViewChangeContext): void {
  if (message.view < state.view || !isValidViewChange(state, message, ctx)) return;
  record(state, message);
  settle(state, ctx);
}

export function onNewView(state: ViewChangeState, message: Signed<NewView>, ctx: ViewChangeContext): void {
  const lowest = state.status === 'changing' ? state.view : state.view + 1;
  if (message.view >= lowest && isValidNewView(state, message, ctx)) ctx.enterView(message);
}
