import { differingFieldPath, initialCheckpoint, isEqual, isNewView } from '#harness/suite';
import { isSignedBy, isViewChange, sentBy, wrong } from '#harness/suite';
import type { Call, Problem, StepOutcome, WrongFact } from '#harness/suite';
import type { NodeId, PreparedCertificate, Signed, ViewChange, ViewChangeState } from '#tasks/electives/view-change';
import { Cluster, formatCertificates, formatPlan } from './calls.ts';

type ViewChangeContents = Pick<ViewChange, 'view' | 'checkpoint' | 'prepared'>;

/**
 * Compares a replica's own VIEW-CHANGE with its state. A certificate needs only 2f of the stored prepares. `factAbout`
 * locates a field of the message, which is either returned or sent.
 */
export function checkOwnViewChange(
  { f }: Cluster,
  self: NodeId,
  actual: unknown,
  { view, checkpoint, prepared }: ViewChangeContents,
  factAbout: (...path: [] | [field: string]) => WrongFact,
): Problem | undefined {
  if (!isViewChange(actual) || !isSignedBy(self, actual))
    return {
      kind: 'malformed',
      message: `the message is not a well-formed VIEW-CHANGE signed by ${self}`,
      wrong: isViewChange(actual) ? factAbout('signature') : factAbout(),
    };
  if (actual.view !== view)
    return {
      kind: 'wrong-view',
      message: `the VIEW-CHANGE is for view ${actual.view}; expected ${view}`,
      wrong: factAbout('view'),
    };
  if (!isEqual(actual.checkpoint, checkpoint))
    return {
      kind: 'wrong-checkpoint',
      message: "the VIEW-CHANGE's checkpoint differs from state.checkpoint",
      wrong: factAbout('checkpoint'),
    };
  const isComplete = prepared.every(({ prePrepare, prepares }) => {
    const sent = actual.prepared.find((certificate) => isEqual(certificate.prePrepare, prePrepare))?.prepares ?? [];
    return prepares.filter((vote) => sent.some((sentVote) => isEqual(sentVote, vote))).length >= 2 * f;
  });
  if (isComplete && actual.prepared.length === prepared.length) return undefined;
  return {
    kind: actual.prepared.length < prepared.length ? 'certificate-omitted' : 'wrong-certificates',
    message: `the VIEW-CHANGE has the certificates ${formatCertificates(actual.prepared)}; expected ${formatCertificates(prepared)}, each with 2f prepares`,
    wrong: factAbout('prepared'),
  };
}

type Outcome = StepOutcome<ViewChangeState>;

/** The fixture counts how often the timer was started, and how often `ctx.enterView` was called. */
type FixtureState = Pick<ViewChangeState, 'view' | 'timerMs'> & {
  readonly timerStarts?: number;
  readonly viewEntries?: number;
};

export type ExpectedState = Pick<ViewChangeState, 'view' | 'status'> & { readonly hasTimer: boolean };

/** A call, and its required outcome. */
export interface ExpectedStep extends ExpectedState {
  readonly call: Call;
  readonly text: string;
  /** How often the timeout must have doubled after this call. Set only if the call must start a view change. */
  readonly doublings: number | undefined;
  readonly enters: 'as primary' | 'as backup' | undefined;
}

/** What the checks know of the replica under test. */
export interface TestedReplica {
  readonly cluster: Cluster;
  readonly self: NodeId;
  readonly prepared: readonly PreparedCertificate[];
  /** The valid VIEW-CHANGEs that the other replicas send it. */
  readonly received: readonly Signed<ViewChange>[];
  readonly checksTimer: boolean;
}

export const TIMEOUT_MS = 200;

const describeView = ({ status, view }: Pick<ExpectedState, 'view' | 'status'>): string =>
  `${status === 'normal' ? 'in' : 'changing to'} view ${view}`;

/** Checks the view and status after a call, then what the replica sent, and then its timer. */
export function checkStep(
  tested: TestedReplica,
  step: ExpectedStep,
  outcome: Outcome,
  before: FixtureState,
): Problem | undefined {
  const { state } = outcome;
  if (state.view !== step.view || state.status !== step.status) {
    const kind =
      state.view === step.view ? `status-${state.status}` : state.view > step.view ? 'view-too-high' : 'view-too-low';
    return {
      kind,
      message: `${tested.self} is ${describeView(state)}; expected: ${describeView(step)}`,
      wrong: wrong.state(state.view === step.view ? 'status' : 'view'),
    };
  }
  return (
    checkViewChangeSent(tested, step, outcome, before.view) ??
    checkNoSecondNewView(tested, outcome) ??
    checkEntryCount(tested, step, before, state) ??
    checkViewEntered(tested, step, outcome) ??
    (tested.checksTimer ? checkTimer(step, before, state) : undefined)
  );
}

function checkViewChangeSent(
  tested: TestedReplica,
  { doublings, view }: ExpectedStep,
  outcome: Outcome,
  viewBefore: number,
): Problem | undefined {
  if (doublings === undefined) return undefined;
  const message = broadcasts(tested, outcome, 'view-change').at(-1);
  if (!message)
    return {
      kind: 'no-view-change',
      message: `${tested.self} left view ${viewBefore} without sending a VIEW-CHANGE to all others`,
      wrong: missingBroadcast(tested, outcome, 'view-change', view),
    };
  if (tested.checksTimer && outcome.state.timeoutMs < TIMEOUT_MS * 2 ** doublings)
    return {
      kind: 'no-backoff',
      message: `timeoutMs is ${outcome.state.timeoutMs}; expected at least ${TIMEOUT_MS * 2 ** doublings}`,
      wrong: wrong.state('timeoutMs'),
    };
  return checkOwnViewChange(
    tested.cluster,
    tested.self,
    message,
    {
      view,
      checkpoint: initialCheckpoint(),
      prepared: tested.prepared,
    },
    (...path) => wrong.action('send', message, ...path),
  );
}

/** A primary may repeat its NEW-VIEW, but must not sign another one for the same view. */
function checkNoSecondNewView(tested: TestedReplica, { history }: Outcome): Problem | undefined {
  const signed = sentBy<unknown>(history)
    .map(({ message }) => message)
    .filter(isNewView)
    .filter(({ signer }) => signer === tested.self);
  const conflicting = signed.find((one) => signed.some((other) => other.view === one.view && !isEqual(other, one)));
  return (
    conflicting && {
      kind: 'entered-again',
      message: `${tested.self} sent two different NEW-VIEWs for view ${conflicting.view}`,
      wrong: wrong.action('send', { type: 'new-view', view: conflicting.view }),
    }
  );
}

/** Entering a view resets the primary's sequence number, so a second entry makes it assign a number twice. */
function checkEntryCount(
  tested: TestedReplica,
  { enters }: ExpectedStep,
  before: FixtureState,
  after: FixtureState,
): Problem | undefined {
  const count = (after.viewEntries ?? 0) - (before.viewEntries ?? 0);
  const problem = { kind: 'entered-again', wrong: wrong.state('viewEntries') };
  if (!enters && count > 0)
    return { ...problem, message: `${tested.self} called ctx.enterView; expected no call in this step` };
  if (enters === 'as primary' && count > 1)
    return { ...problem, message: `${tested.self} called ctx.enterView ${count} times; expected one call` };
  return undefined;
}

function checkViewEntered(
  tested: TestedReplica,
  { enters, view, status }: ExpectedStep,
  outcome: Outcome,
): Problem | undefined {
  const [message] = broadcasts(tested, outcome, 'new-view');
  if (!enters)
    return message && !(status === 'normal' && tested.cluster.primary(view) === tested.self)
      ? {
          kind: 'entered-again',
          message: `${tested.self} sent a NEW-VIEW; expected none in this step`,
          wrong: wrong.action('send', message),
        }
      : undefined;
  if (enters === 'as backup')
    return broadcasts(tested, outcome, 'prepare').length > 0
      ? undefined
      : {
          kind: 'not-entered',
          message: `${tested.self} sent no prepares; expected it to pass the NEW-VIEW to ctx.enterView, which sends them`,
          wrong: wrong.missing('send', { type: 'prepare', view }),
        };
  if (!isNewView(message) || !isSignedBy(tested.self, message) || message.view !== view)
    return {
      kind: 'no-new-view',
      message: `${tested.self} did not send a signed NEW-VIEW for view ${view} to all others`,
      wrong: message
        ? wrong.action('send', message, differingFieldPath(message, { view })[0] ?? 'signature')
        : missingBroadcast(tested, outcome, 'new-view', view),
    };
  const isGenuine = (viewChange: Signed<ViewChange>): boolean =>
    viewChange.view === view &&
    (isSignedBy(tested.self, viewChange) || tested.received.some((known) => isEqual(known, viewChange)));
  const signers = message.viewChanges.map(({ signer }) => signer);
  if (!message.viewChanges.every(isGenuine) || new Set(signers).size < tested.cluster.quorum)
    return {
      kind: 'wrong-quorum',
      message: `the NEW-VIEW has VIEW-CHANGEs of [${signers.join(', ')}]; expected 2f + 1 valid ones, all for view ${view}`,
      wrong: wrong.action('send', message, 'viewChanges'),
    };
  const { prePrepares } = tested.cluster.newView(view, message.viewChanges);
  if (isEqual(message.prePrepares, prePrepares)) return undefined;
  return {
    kind: 'wrong-proposals',
    message: `the NEW-VIEW proposes ${formatPlan(message.prePrepares)}; expected ${formatPlan(prePrepares)}, each with view ${view}, its request's digest and ${tested.self}'s signature`,
    wrong: wrong.action('send', message, 'prePrepares'),
  };
}

/** States that a message is missing. It names a recipient only if the others have got the message. */
function missingBroadcast(tested: TestedReplica, outcome: Outcome, type: string, view: number): WrongFact {
  const reached = sentBy([outcome], type).map(({ to }) => to);
  const to = tested.cluster.servers.find((id) => id !== tested.self && !reached.includes(id));
  return wrong.missing('send', { type, view, ...(reached.length > 0 && { to }) });
}

/** Returns the sent messages of this type, or an empty array unless every other replica was sent such a message. */
function broadcasts(tested: TestedReplica, outcome: Outcome, type: string): readonly object[] {
  const sends = sentBy([outcome], type);
  return new Set(sends.map(({ to }) => to)).size === tested.cluster.servers.length - 1
    ? sends.map(({ message }) => message)
    : [];
}

function checkTimer(
  { hasTimer }: ExpectedStep,
  before: FixtureState,
  { view, timerMs, timerStarts }: FixtureState,
): Problem | undefined {
  if (hasTimer && before.timerMs !== null && view === before.view && timerStarts !== before.timerStarts)
    return {
      kind: 'timer-restarted',
      message: 'the running timer was restarted, which postpones the timeout',
      wrong: wrong.action('timer'),
    };
  if (hasTimer === (timerMs !== null)) return undefined;
  return hasTimer
    ? { kind: 'timer-stopped', message: 'the timer is not running, but should be', wrong: wrong.missing('timer') }
    : {
        kind: 'timer-running',
        message:
          timerStarts === before.timerStarts
            ? 'the timer is still running, but should have been stopped'
            : 'the timer was started, but should not be running',
        wrong: timerStarts === before.timerStarts ? wrong.missing('cancel') : wrong.action('timer'),
      };
}
