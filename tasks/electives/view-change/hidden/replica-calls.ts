import type { Call } from '#harness/suite';
import type { NodeId, PreparedCertificate, Signed, ViewChange } from '#tasks/electives/view-change';
import { A, B, C, changeAndSign, Cluster, forged, four } from './calls.ts';
import type { ExpectedState, ExpectedStep, TestedReplica } from './checks.ts';

/**
 * Builds the calls that deliver events to one replica, and tracks the state that a correct replica must be in. The
 * replica starts in view 0 with its timer running.
 */
export class ReplicaHistory implements TestedReplica {
  expected: ExpectedState = { view: 0, status: 'normal', hasTimer: true };
  readonly cluster: Cluster;
  readonly self: NodeId;
  readonly prepared: readonly PreparedCertificate[];
  readonly #steps: ExpectedStep[] = [];
  readonly received: Signed<ViewChange>[] = [];
  #doublings = 0;
  checksTimer = true;
  /** The row is cut off after this many steps, because correct designs may differ on the next step. */
  #stepsMax = Infinity;

  constructor(cluster: Cluster, self: NodeId) {
    this.cluster = cluster;
    this.self = self;
    this.prepared = [cluster.certificate(0, 1, A)];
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
      const isOwn = from === this.self;
      const message = this.cluster.viewChange(from, view, isOwn ? this.prepared : [this.cluster.certificate(0, 3, B)]);
      if (!isOwn) this.received.push(message);
      const supportedViews = this.received
        .map((received) => received.view)
        .filter((candidateView) => this.#countSenders((otherView) => otherView >= candidateView) > this.cluster.f);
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
        ? forged(this.cluster.viewChange(from, view))
        : this.cluster.viewChange(from, view, [this.cluster.certificate(0, 1, C, 0)]);
    return this.#record(
      { call: 'onViewChange', with: message },
      `VIEW-CHANGE from ${from} for view ${view}, with an invalid ${flaw}`,
    );
  }

  /** Delivers a NEW-VIEW from another replica. The `second` kind is also valid, but conflicts with the `valid` kind. */
  newView(view: number, kind: 'valid' | 'second' | 'invalid' = 'valid'): this {
    const cluster = this.cluster;
    const senders = [...cluster.quorumOf(view), cluster.primary(view - 1)]
      .filter((id) => id !== this.self)
      .slice(0, cluster.quorum);
    const prepared = [cluster.certificate(0, 3, B), ...(kind === 'second' ? this.prepared : [])];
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
    this.checksTimer = false;
    return this;
  }

  /** The calls so far, each with its required outcome. */
  get steps(): readonly ExpectedStep[] {
    return this.#steps.slice(0, this.#stepsMax);
  }

  /** Counts the other replicas that have sent a VIEW-CHANGE for a view that satisfies `matches`. */
  #countSenders(matches: (view: number) => boolean, messages = this.received): number {
    return new Set(messages.filter(({ view }) => matches(view)).map(({ signer }) => signer)).size;
  }

  /** Records a call after which the replica must be in `view` or changing to it, and updates the expected state. */
  #recordTransition(call: Call, text: string, view: number): this {
    const movesToLaterView = view > this.expected.view;
    if (movesToLaterView && this.expected.status === 'changing') this.#doublings++;
    const doublings = movesToLaterView ? this.#doublings : undefined;
    if (doublings === undefined && this.expected.status === 'normal') return this.#record(call, text);
    const needed = 2 * this.cluster.f;
    const startsView =
      this.cluster.primary(view) === this.self && this.#countSenders((otherView) => otherView === view) >= needed;
    const highestPerSender = this.received.filter(
      (received) => !this.received.some((later) => later.signer === received.signer && later.view > received.view),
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

  #record(call: Call, text: string, doublings?: number, enters?: ExpectedStep['enters']): this {
    this.#steps.push({ ...this.expected, call, text, doublings, enters });
    return this;
  }
}

export const replica = (self: NodeId, cluster = four): ReplicaHistory => new ReplicaHistory(cluster, self);
