import {
  initialCheckpoint,
  inSteps,
  isEqual,
  isNewView,
  isSignedBy,
  type Call,
  type CallOutcome,
  type Problem,
  type Row,
} from '#harness/suite';
import type { NodeId, PreparedCertificate, Signed, ViewChange, ViewChangeState } from '#tasks/electives/view-change';
import { findReportProblem } from './message-rows.ts';
import { A, altered, B, C, forged, formatPlan, type Cluster } from './messages.ts';

type Outcome = CallOutcome<ViewChangeState>;
/** The fixture adds `timerStarts`. */
type TimerState = Pick<ViewChangeState, 'view' | 'timerMs'> & { readonly timerStarts?: number };
type Position = Pick<ViewChangeState, 'view' | 'status'> & { readonly hasTimer: boolean };

/** A call, and its required outcome. */
interface Step extends Position {
  readonly call: Call;
  readonly text: string;
  /** Set if this call must move to a later view: how often the timeout must have doubled by then. */
  readonly doublings: number | undefined;
  readonly enters: 'as primary' | 'as backup' | undefined;
}

const TIMEOUT_MS = 200;

const describe = ({ status, view }: Pick<Position, 'view' | 'status'>): string =>
  `${status === 'normal' ? 'in' : 'changing to'} view ${view}`;

/** Builds a row that delivers events to one replica, whose timer is running in view 0, and models its required behaviour. */
export class ReplicaHistory {
  position: Position = { view: 0, status: 'normal', hasTimer: true };
  readonly #cluster: Cluster;
  readonly #self: NodeId;
  readonly #prepared: readonly PreparedCertificate[];
  readonly #steps: Step[] = [];
  readonly #received: Signed<ViewChange>[] = [];
  #doublings = 0;
  /** The number of steps before the first one on which correct designs may differ. */
  #determinedSteps = Infinity;

  constructor(cluster: Cluster, self: NodeId) {
    this.#cluster = cluster;
    this.#self = self;
    this.#prepared = [cluster.certificate(0, 1, A)];
  }

  timeout(): this {
    return this.#settle({ call: 'onTimeout', sets: { timerMs: null } }, 'its timer expires', this.position.view + 1);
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
      const supported = this.#received
        .map((one) => one.view)
        .filter((one) => this.#count((other) => other >= one) > this.#cluster.f);
      this.#settle(
        { call: 'onViewChange', with: message },
        `VIEW-CHANGE from ${from} for view ${view}`,
        Math.max(this.position.view, ...supported),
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

  /** Delivers a NEW-VIEW of another replica. The `second` kind is valid too, but has other contents. */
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
    const message = kind === 'invalid' ? altered(valid, { prePrepares: [], viewChanges: [] }) : valid;
    const enters = kind !== 'invalid' && view >= this.position.view + (this.position.status === 'normal' ? 1 : 0);
    if (enters) this.position = { view, status: 'normal', hasTimer: false };
    const text = `${kind === 'second' ? 'a different valid' : kind} NEW-VIEW for view ${view}`;
    return this.#record({ call: 'onNewView', with: message }, text, undefined, enters ? 'as backup' : undefined);
  }

  row(tag: string, name: string, because: string): Row<ViewChangeState> {
    const steps = this.#steps.slice(0, this.#determinedSteps);
    return {
      name,
      because,
      tags: ['history', tag],
      self: this.#self,
      servers: this.#cluster.servers,
      state: { prepared: this.#prepared, timerMs: TIMEOUT_MS },
      ...inSteps<ViewChangeState>(
        steps.map((step, i) => ({
          calls: [step.call],
          label: `step ${i + 1} (${step.text})`,
          // Unlike `before`, the previous call's state excludes this call's `sets`.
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

  /** Counts the other replicas that have sent a VIEW-CHANGE for such a view. */
  #count(matches: (view: number) => boolean, among = this.#received): number {
    return new Set(among.filter(({ view }) => matches(view)).map(({ signer }) => signer)).size;
  }

  #settle(call: Call, text: string, view: number): this {
    const isMove = view > this.position.view;
    if (isMove && this.position.status === 'changing') this.#doublings++;
    const doublings = isMove ? this.#doublings : undefined;
    if (doublings === undefined && this.position.status === 'normal') return this.#record(call, text);
    const needed = 2 * this.#cluster.f;
    const starts = this.#cluster.primary(view) === this.#self && this.#count((one) => one === view) >= needed;
    const highest = this.#received.filter(
      (one) => !this.#received.some((later) => later.signer === one.signer && later.view > one.view),
    );
    // A design that keeps only each replica's highest message can't start this view.
    if (starts && this.#count((one) => one === view, highest) < needed)
      this.#determinedSteps = Math.min(this.#determinedSteps, this.#steps.length);
    this.position = {
      view,
      status: starts ? 'normal' : 'changing',
      hasTimer: !starts && this.#count((one) => one >= view) >= needed,
    };
    return this.#record(call, text, doublings, starts ? 'as primary' : undefined);
  }

  #record(call: Call, text: string, doublings?: number, enters?: Step['enters']): this {
    this.#steps.push({ ...this.position, call, text, doublings, enters });
    return this;
  }

  #check(step: Step, outcome: Outcome, before: TimerState): Problem | undefined {
    const { state } = outcome;
    if (state.view !== step.view || state.status !== step.status) {
      const kind =
        state.view === step.view ? `status-${state.status}` : state.view > step.view ? 'view-too-high' : 'view-too-low';
      return { kind, message: `${this.#self} is ${describe(state)}; expected: ${describe(step)}` };
    }
    return (
      this.#checkMove(step, outcome, before.view) ?? this.#checkEntry(step, outcome) ?? checkTimer(step, before, state)
    );
  }

  #checkMove({ doublings, view }: Step, outcome: Outcome, viewBefore: number): Problem | undefined {
    if (doublings === undefined) return undefined;
    const message = this.#broadcasts(outcome, 'view-change').at(-1);
    if (!message)
      return {
        kind: 'no-view-change',
        message: `${this.#self} left view ${viewBefore} without sending a VIEW-CHANGE to all others`,
      };
    if (outcome.state.timeoutMs < TIMEOUT_MS * 2 ** doublings)
      return {
        kind: 'no-backoff',
        message: `timeoutMs is ${outcome.state.timeoutMs}; expected at least ${TIMEOUT_MS * 2 ** doublings}`,
      };
    return findReportProblem(this.#cluster, this.#self, message, {
      view,
      checkpoint: initialCheckpoint(),
      prepared: this.#prepared,
    });
  }

  #checkEntry({ enters, view }: Step, outcome: Outcome): Problem | undefined {
    const hasPrepared = this.#broadcasts(outcome, 'prepare').length > 0;
    const [message] = this.#broadcasts(outcome, 'new-view');
    if (!enters)
      return hasPrepared || message
        ? { kind: 'entered-again', message: `${this.#self} started or entered a view, but should not have` }
        : undefined;
    if (enters === 'as backup')
      return hasPrepared ? undefined : { kind: 'not-entered', message: `${this.#self} did not call ctx.enterView` };
    if (!isNewView(message) || !isSignedBy(this.#self, message) || message.view !== view)
      return {
        kind: 'no-new-view',
        message: `${this.#self} did not send a signed NEW-VIEW for view ${view} to all others`,
      };
    const isGenuine = (one: Signed<ViewChange>): boolean =>
      one.view === view && (isSignedBy(this.#self, one) || this.#received.some((known) => isEqual(known, one)));
    const signers = message.viewChanges.map(({ signer }) => signer);
    if (!message.viewChanges.every(isGenuine) || new Set(signers).size < this.#cluster.quorum)
      return {
        kind: 'wrong-quorum',
        message: `the NEW-VIEW has VIEW-CHANGEs of [${signers.join(', ')}]; expected 2f + 1 valid ones, all for view ${view}`,
      };
    const { prePrepares } = this.#cluster.newView(view, message.viewChanges);
    if (isEqual(message.prePrepares, prePrepares)) return undefined;
    return {
      kind: 'wrong-proposals',
      message: `the NEW-VIEW proposes ${formatPlan(message.prePrepares)}; expected ${formatPlan(prePrepares)}, each with view ${view}, its request’s digest and ${this.#self}’s signature`,
    };
  }

  /** Returns the messages of this type, if every other replica got one. */
  #broadcasts({ effects }: Outcome, type: string): readonly object[] {
    const sends = effects.flatMap((effect) => (effect.kind === 'send' && effect.message.type === type ? effect : []));
    return new Set(sends.map(({ to }) => to)).size === this.#cluster.servers.length - 1
      ? sends.map(({ message }) => message)
      : [];
  }
}

function checkTimer(
  { hasTimer }: Step,
  before: TimerState,
  { view, timerMs, timerStarts }: TimerState,
): Problem | undefined {
  if (hasTimer && before.timerMs !== null && view === before.view && timerStarts !== before.timerStarts)
    return { kind: 'timer-restarted', message: 'the running timer was restarted, which postpones the timeout' };
  if (hasTimer === (timerMs !== null)) return undefined;
  return hasTimer
    ? { kind: 'timer-stopped', message: 'the timer is not running, but should be' }
    : { kind: 'timer-running', message: 'the timer is running, but should not be' };
}
