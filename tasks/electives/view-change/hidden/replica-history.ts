import {
  differingFieldPath,
  initialCheckpoint,
  inSteps,
  isEqual,
  isNewView,
  isSignedBy,
  wrong,
  type Call,
  type Problem,
  type Row,
  type StepOutcome,
  type WrongFact,
} from '#harness/suite';
import type { NodeId, PreparedCertificate, Signed, ViewChange, ViewChangeState } from '#tasks/electives/view-change';
import { checkOwnViewChange } from './message-rows.ts';
import { A, B, C, changeAndSign, Cluster, forged, formatPlan } from './messages.ts';

type Outcome = StepOutcome<ViewChangeState>;
/** The fixture counts how often the timer was started, and how often `ctx.enterView` was called. */
type FixtureState = Pick<ViewChangeState, 'view' | 'timerMs'> & {
  readonly timerStarts?: number;
  readonly viewEntries?: number;
};
type ExpectedState = Pick<ViewChangeState, 'view' | 'status'> & { readonly hasTimer: boolean };

/** A call, and its required outcome. */
interface Step extends ExpectedState {
  readonly call: Call;
  readonly text: string;
  /** How often the timeout must have doubled after this call. Set only if the call must start a view change. */
  readonly doublings: number | undefined;
  readonly enters: 'as primary' | 'as backup' | undefined;
}

const TIMEOUT_MS = 200;

const describe = ({ status, view }: Pick<ExpectedState, 'view' | 'status'>): string =>
  `${status === 'normal' ? 'in' : 'changing to'} view ${view}`;

/**
 * Builds a row that delivers events to one replica, and tracks the state that a correct replica must be in. The replica
 * starts in view 0 with its timer running.
 */
export class ReplicaHistory {
  expected: ExpectedState = { view: 0, status: 'normal', hasTimer: true };
  readonly #cluster: Cluster;
  readonly #self: NodeId;
  readonly #prepared: readonly PreparedCertificate[];
  readonly #steps: Step[] = [];
  readonly #received: Signed<ViewChange>[] = [];
  #doublings = 0;
  #checksTimer = true;
  /** The row is cut off after this many steps, because correct designs may differ on the next step. */
  #stepsMax = Infinity;

  constructor(cluster: Cluster, self: NodeId) {
    this.#cluster = cluster;
    this.#self = self;
    this.#prepared = [cluster.certificate(0, 1, A)];
  }

  timeout(): this {
    return this.#recordTransition(
      { call: 'onTimeout', sets: { timerMs: null } },
      'its timer expires',
      this.expected.view + 1,
    );
  }

  viewChanges(view: number, ...senders: readonly NodeId[]): this {
    for (const from of senders) {
      const isOwn = from === this.#self;
      const message = this.#cluster.viewChange(
        from,
        view,
        isOwn ? this.#prepared : [this.#cluster.certificate(0, 3, B)],
      );
      if (!isOwn) this.#received.push(message);
      const supportedViews = this.#received
        .map((received) => received.view)
        .filter((candidateView) => this.#countSenders((otherView) => otherView >= candidateView) > this.#cluster.f);
      this.#recordTransition(
        { call: 'onViewChange', with: message },
        `VIEW-CHANGE from ${from} for view ${view}`,
        Math.max(this.expected.view, ...supportedViews),
      );
    }
    return this;
  }

  invalidViewChange(view: number, from: NodeId, flaw: 'signature' | 'certificate'): this {
    const message =
      flaw === 'signature'
        ? forged(this.#cluster.viewChange(from, view))
        : this.#cluster.viewChange(from, view, [this.#cluster.certificate(0, 1, C, 0)]);
    return this.#record(
      { call: 'onViewChange', with: message },
      `VIEW-CHANGE from ${from} for view ${view}, with an invalid ${flaw}`,
    );
  }

  /** Delivers a NEW-VIEW from another replica. The `second` kind is also valid, but conflicts with the `valid` kind. */
  newView(view: number, kind: 'valid' | 'second' | 'invalid' = 'valid'): this {
    const cluster = this.#cluster;
    const senders = [...cluster.quorumOf(view), cluster.primary(view - 1)]
      .filter((id) => id !== this.#self)
      .slice(0, cluster.quorum);
    const prepared = [cluster.certificate(0, 3, B), ...(kind === 'second' ? this.#prepared : [])];
    const valid = cluster.newView(
      view,
      senders.map((id, i) => cluster.viewChange(id, view, i === 0 ? prepared : prepared.slice(0, 1))),
    );
    const message = kind === 'invalid' ? changeAndSign(valid, { prePrepares: [], viewChanges: [] }) : valid;
    const enters = kind !== 'invalid' && view >= this.expected.view + (this.expected.status === 'normal' ? 1 : 0);
    if (enters) this.expected = { view, status: 'normal', hasTimer: false };
    const text = `${kind === 'second' ? 'a different valid' : kind} NEW-VIEW for view ${view}`;
    return this.#record({ call: 'onNewView', with: message }, text, undefined, enters ? 'as backup' : undefined);
  }

  /** Ends the row before the replica first enters a view. */
  untilEntry(): this {
    const entry = this.#steps.findIndex(({ enters }) => enters !== undefined);
    if (entry >= 0) this.#stepsMax = Math.min(this.#stepsMax, entry);
    return this;
  }

  /** Accepts any timer and timeout, for the step before the lesson introduces them. */
  ignoringTimer(): this {
    this.#checksTimer = false;
    return this;
  }

  row(tag: string, name: string, reason: string | Pick<Row, 'because' | 'explains'>): Row<ViewChangeState> {
    const steps = this.#steps.slice(0, this.#stepsMax);
    return {
      name,
      ...(typeof reason === 'string' ? { because: reason } : reason),
      reasons: {
        'no-view-change': 'A replica that leaves its view sends its VIEW-CHANGE to all others.',
        'no-backoff':
          'The timeout doubles with each move to a view, so that it is eventually long enough even on a slow network.',
      },
      tags: ['history', tag],
      self: this.#self,
      servers: this.#cluster.servers,
      state: { prepared: this.#prepared, timerMs: TIMEOUT_MS },
      ...inSteps<ViewChangeState>(
        steps.map((step, i) => ({
          calls: [step.call],
          label: `event ${i + 1} (${step.text})`,
          // Use the state after the previous call, because `outcome.before` already includes this call's `sets`.
          check: (outcome) =>
            this.#check(step, outcome, outcome.history.at(-2)?.state ?? { view: 0, timerMs: TIMEOUT_MS }),
        })),
      ),
      shown: [
        `f = ${this.#cluster.f}; ${this.#self} is in view 0, and its timer is running`,
        ...steps.map(({ text }, i) => `${i + 1}. ${text}`),
      ],
    };
  }

  /** Counts the other replicas that have sent a VIEW-CHANGE for a view that satisfies `matches`. */
  #countSenders(matches: (view: number) => boolean, messages = this.#received): number {
    return new Set(messages.filter(({ view }) => matches(view)).map(({ signer }) => signer)).size;
  }

  /** Records a call after which the replica must be in `view` or changing to it, and updates the expected state. */
  #recordTransition(call: Call, text: string, view: number): this {
    const movesToLaterView = view > this.expected.view;
    if (movesToLaterView && this.expected.status === 'changing') this.#doublings++;
    const doublings = movesToLaterView ? this.#doublings : undefined;
    if (doublings === undefined && this.expected.status === 'normal') return this.#record(call, text);
    const needed = 2 * this.#cluster.f;
    const startsView =
      this.#cluster.primary(view) === this.#self && this.#countSenders((otherView) => otherView === view) >= needed;
    const highestPerSender = this.#received.filter(
      (received) => !this.#received.some((later) => later.signer === received.signer && later.view > received.view),
    );
    // A correct design may keep only each replica's highest VIEW-CHANGE. It can't start this view, so end the row here.
    if (startsView && this.#countSenders((otherView) => otherView === view, highestPerSender) < needed)
      this.#stepsMax = Math.min(this.#stepsMax, this.#steps.length);
    this.expected = {
      view,
      status: startsView ? 'normal' : 'changing',
      hasTimer: !startsView && this.#countSenders((otherView) => otherView >= view) >= needed,
    };
    return this.#record(call, text, doublings, startsView ? 'as primary' : undefined);
  }

  #record(call: Call, text: string, doublings?: number, enters?: Step['enters']): this {
    this.#steps.push({ ...this.expected, call, text, doublings, enters });
    return this;
  }

  #check(step: Step, outcome: Outcome, before: FixtureState): Problem | undefined {
    const { state } = outcome;
    if (state.view !== step.view || state.status !== step.status) {
      const kind =
        state.view === step.view ? `status-${state.status}` : state.view > step.view ? 'view-too-high' : 'view-too-low';
      return {
        kind,
        message: `${this.#self} is ${describe(state)}; expected: ${describe(step)}`,
        wrong: wrong.state(state.view === step.view ? 'status' : 'view'),
      };
    }
    return (
      this.#checkViewChangeSent(step, outcome, before.view) ??
      this.#checkNoSecondNewView(outcome) ??
      this.#checkEntryCount(step, before, state) ??
      this.#checkViewEntered(step, outcome) ??
      (this.#checksTimer ? checkTimer(step, before, state) : undefined)
    );
  }

  #checkViewChangeSent({ doublings, view }: Step, outcome: Outcome, viewBefore: number): Problem | undefined {
    if (doublings === undefined) return undefined;
    const message = this.#broadcasts(outcome, 'view-change').at(-1);
    if (!message)
      return {
        kind: 'no-view-change',
        message: `${this.#self} left view ${viewBefore} without sending a VIEW-CHANGE to all others`,
        wrong: this.#missingBroadcast(outcome, 'view-change', view),
      };
    if (this.#checksTimer && outcome.state.timeoutMs < TIMEOUT_MS * 2 ** doublings)
      return {
        kind: 'no-backoff',
        message: `timeoutMs is ${outcome.state.timeoutMs}; expected at least ${TIMEOUT_MS * 2 ** doublings}`,
        wrong: wrong.state('timeoutMs'),
      };
    return checkOwnViewChange(
      this.#cluster,
      this.#self,
      message,
      {
        view,
        checkpoint: initialCheckpoint(),
        prepared: this.#prepared,
      },
      (...path) => wrong.action('send', message, ...path),
    );
  }

  /** A primary may repeat its NEW-VIEW, but must not sign another one for the same view. */
  #checkNoSecondNewView({ history }: Outcome): Problem | undefined {
    const signed = history
      .flatMap(({ effects }) => effects)
      .flatMap((effect) => (effect.kind === 'send' && isNewView(effect.message) ? [effect.message] : []))
      .filter(({ signer }) => signer === this.#self);
    const conflicting = signed.find((one) => signed.some((other) => other.view === one.view && !isEqual(other, one)));
    return (
      conflicting && {
        kind: 'entered-again',
        message: `${this.#self} sent two different NEW-VIEWs for view ${conflicting.view}`,
        wrong: wrong.action('send', { type: 'new-view', view: conflicting.view }),
      }
    );
  }

  /** Entering a view resets the primary's sequence number, so a second entry makes it assign a number twice. */
  #checkEntryCount({ enters }: Step, before: FixtureState, after: FixtureState): Problem | undefined {
    const count = (after.viewEntries ?? 0) - (before.viewEntries ?? 0);
    const problem = { kind: 'entered-again', wrong: wrong.state('viewEntries') };
    if (!enters && count > 0)
      return { ...problem, message: `${this.#self} called ctx.enterView; expected no call in this step` };
    if (enters === 'as primary' && count > 1)
      return { ...problem, message: `${this.#self} called ctx.enterView ${count} times; expected one call` };
    return undefined;
  }

  #checkViewEntered({ enters, view, status }: Step, outcome: Outcome): Problem | undefined {
    const [message] = this.#broadcasts(outcome, 'new-view');
    if (!enters)
      return message && !(status === 'normal' && this.#cluster.primary(view) === this.#self)
        ? {
            kind: 'entered-again',
            message: `${this.#self} sent a NEW-VIEW; expected none in this step`,
            wrong: wrong.action('send', message),
          }
        : undefined;
    if (enters === 'as backup')
      return this.#broadcasts(outcome, 'prepare').length > 0
        ? undefined
        : {
            kind: 'not-entered',
            message: `${this.#self} sent no prepares; expected it to pass the NEW-VIEW to ctx.enterView, which sends them`,
            wrong: wrong.missing('send', { type: 'prepare', view }),
          };
    if (!isNewView(message) || !isSignedBy(this.#self, message) || message.view !== view)
      return {
        kind: 'no-new-view',
        message: `${this.#self} did not send a signed NEW-VIEW for view ${view} to all others`,
        wrong: message
          ? wrong.action('send', message, differingFieldPath(message, { view })[0] ?? 'signature')
          : this.#missingBroadcast(outcome, 'new-view', view),
      };
    const isGenuine = (viewChange: Signed<ViewChange>): boolean =>
      viewChange.view === view &&
      (isSignedBy(this.#self, viewChange) || this.#received.some((known) => isEqual(known, viewChange)));
    const signers = message.viewChanges.map(({ signer }) => signer);
    if (!message.viewChanges.every(isGenuine) || new Set(signers).size < this.#cluster.quorum)
      return {
        kind: 'wrong-quorum',
        message: `the NEW-VIEW has VIEW-CHANGEs of [${signers.join(', ')}]; expected 2f + 1 valid ones, all for view ${view}`,
        wrong: wrong.action('send', message, 'viewChanges'),
      };
    const { prePrepares } = this.#cluster.newView(view, message.viewChanges);
    if (isEqual(message.prePrepares, prePrepares)) return undefined;
    return {
      kind: 'wrong-proposals',
      message: `the NEW-VIEW proposes ${formatPlan(message.prePrepares)}; expected ${formatPlan(prePrepares)}, each with view ${view}, its request's digest and ${this.#self}'s signature`,
      wrong: wrong.action('send', message, 'prePrepares'),
    };
  }

  /** States that a message is missing. It names a recipient only if the others have got the message. */
  #missingBroadcast({ effects }: Outcome, type: string, view: number): WrongFact {
    const reached = effects.flatMap((effect) =>
      effect.kind === 'send' && effect.message.type === type ? effect.to : [],
    );
    const to = this.#cluster.servers.find((id) => id !== this.#self && !reached.includes(id));
    return wrong.missing('send', { type, view, ...(reached.length > 0 && { to }) });
  }

  /** Returns the sent messages of this type, or an empty array unless every other replica was sent such a message. */
  #broadcasts({ effects }: Outcome, type: string): readonly object[] {
    const sends = effects.flatMap((effect) => (effect.kind === 'send' && effect.message.type === type ? effect : []));
    return new Set(sends.map(({ to }) => to)).size === this.#cluster.servers.length - 1
      ? sends.map(({ message }) => message)
      : [];
  }
}

function checkTimer(
  { hasTimer }: Step,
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
