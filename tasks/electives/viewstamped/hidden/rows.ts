import { inSteps, primaryOf, replicasOf, type Call, type Row } from '#harness/suite';
import type { Command, DoViewChange, NodeId, RecoveryResponse, VrMessage, VrState } from '#tasks/electives/viewstamped';
import { checkStep, formatFields, formatMessage, formatValue } from './checks.ts';
import type { ExpectedState, Send, Step } from './checks.ts';

const NONCE = 2;

/**
 * Returns the first `length` operations in the log of `view`'s primary. All views share the first two operations. Later
 * keys include the view: `c1` is the third operation of view 1.
 */
function logIn(view: number, length: number): Command[] {
  return Array.from({ length }, (_, i) => ({
    op: 'put',
    key: String.fromCharCode(97 + i) + (i < 2 ? '' : String(view)),
    value: i,
  }));
}

/** A replica's log: the view in which it was last normal, its length, and its commit number, which is at most 2. */
export type LogShape = readonly [view: number, length: number, commitNumber: number];

const normalStateWith = ([view, length, commitNumber]: LogShape): ExpectedState => ({
  status: 'normal',
  view,
  log: logIn(view, length),
  lastNormalView: view,
  commitNumber,
});

type RowDescription = Pick<Row, 'name' | 'tags' | 'explains' | 'because'>;

/** Records a series of events at one replica, with the state and the messages of a correct replica after each. */
export class ReplicaHistory {
  expected: ExpectedState;
  readonly others: readonly NodeId[];
  readonly #f: number;
  readonly #self: NodeId;
  readonly #start: ExpectedState;
  readonly #steps: Step[] = [];
  readonly #startViewChangeSenders = new Set<NodeId>();
  readonly #doViewChanges = new Map<NodeId, DoViewChange>();
  readonly #responses = new Map<NodeId, RecoveryResponse>();
  /** How many replicas restarted after sending a StartViewChange. A correct design may or may not count them. */
  #restartedSenders = 0;
  #requiredSends: Send[] = [];
  #appended: Pick<ExpectedState, 'log'> | undefined;
  /** The row is cut off after this many steps, because correct designs may differ on the next step. */
  #stepsMax = Infinity;

  constructor(f: number, self: NodeId, start: LogShape | 'recovering') {
    this.#f = f;
    this.#self = self;
    this.others = replicasOf(2 * f + 1).filter((id) => id !== self);
    this.#start = this.expected =
      start === 'recovering' ? { ...normalStateWith([0, 0, 0]), status: start } : normalStateWith(start);
    if (start === 'recovering') this.timeout();
  }

  primary(view: number): NodeId {
    return primaryOf(view, 2 * this.#f + 1);
  }

  timeout(): this {
    if (this.expected.status === 'recovering')
      this.#requiredSends.push(...this.#toAll({ type: 'Recovery', nonce: NONCE }));
    else this.#tryJoinViewChange(this.expected.view + 1);
    return this.#record({ call: 'onTimeout' }, 'a timeout');
  }

  startViewChange(view: number, ...senders: readonly NodeId[]): this {
    for (const from of senders) {
      if (
        this.#tryJoinViewChange(view) &&
        !this.#startViewChangeSenders.has(from) &&
        this.#startViewChangeSenders.add(from).size === this.#f
      ) {
        this.#endRowIf(this.#restartedSenders > 0);
        if (this.primary(view) !== this.#self)
          this.#requiredSends.push({ to: this.primary(view), message: this.#buildDoViewChange() });
      }
      this.#receive(from, { type: 'StartViewChange', view });
    }
    return this;
  }

  doViewChange(view: number, from: NodeId, shape: LogShape): this {
    const message = this.#buildDoViewChange({ ...normalStateWith(shape), view });
    if (this.#tryJoinViewChange(view) && this.#doViewChanges.set(from, message).size >= this.#f) {
      // A primary may wait for f StartViewChanges before it counts its own log.
      this.#endRowIf(this.#startViewChangeSenders.size - this.#restartedSenders < this.#f);
      const all = [this.#buildDoViewChange(), ...this.#doViewChanges.values()];
      const latestNormalView = Math.max(...all.map(({ lastNormalView }) => lastNormalView));
      const length = Math.max(
        ...all.map(({ lastNormalView, log }) => (lastNormalView === latestNormalView ? log.length : 0)),
      );
      const log =
        all.find((candidate) => candidate.lastNormalView === latestNormalView && candidate.log.length === length)
          ?.log ?? [];
      this.#enter(view, log, Math.max(...all.map(({ commitNumber }) => commitNumber)));
      this.#requiredSends.push(...this.#toAll(this.#buildStartView()));
    }
    return this.#receive(from, message);
  }

  /**
   * Delivers a DoViewChange that overtakes its sender's StartViewChange, to a primary with f = 1. A correct design may
   * start the view at either message.
   */
  overtakingDoViewChange(view: number, from: NodeId, shape: LogShape): this {
    const stepsMax = this.#stepsMax;
    this.doViewChange(view, from, shape);
    this.#stepsMax = stepsMax;
    const step = this.#steps.pop() as Step;
    this.#steps.push({ ...step, isCheckDeferred: true });
    this.#requiredSends.push(...step.required);
    return this.startViewChange(view, from);
  }

  startView(shape: LogShape): this {
    const { view, log, commitNumber } = normalStateWith(shape);
    const lowestAcceptedView = {
      'normal': this.expected.view + 1,
      'view-change': this.expected.view,
      'recovering': Infinity,
    };
    if (view >= lowestAcceptedView[this.expected.status]) this.#enter(view, log, commitNumber);
    return this.#receive(this.primary(view), { type: 'StartView', view, log, commitNumber });
  }

  /** Appends an operation to the log before the next event, as normal operation would. */
  append(): this {
    const { view, log } = this.expected;
    this.#appended = { log: [...log, ...logIn(view, log.length + 1).slice(-1)] };
    this.expected = { ...this.expected, ...this.#appended };
    return this;
  }

  missedView(view: number): this {
    this.#requiredSends.push({ to: this.primary(view), message: { type: 'GetState', view } });
    return this.#record({ call: 'onMissedView', with: view }, `it learns that view ${view} has started`);
  }

  recovery(from: NodeId): this {
    const nonce = 7;
    if (this.expected.status === 'normal')
      this.#requiredSends.push({ to: from, message: this.#buildResponse(this.#self, this.expected, nonce) });
    return this.#receive(from, { type: 'Recovery', nonce });
  }

  response(from: NodeId, view: number, { nonce = NONCE, length = 3 } = {}): this {
    const message = this.#buildResponse(from, normalStateWith([view, length, Math.min(2, length)]), nonce);
    if (this.expected.status === 'recovering' && nonce === NONCE) {
      // A correct design may keep either a sender's last response or its response with the highest view.
      this.#endRowIf(view < (this.#responses.get(from)?.view ?? 0));
      this.#responses.set(from, message);
      const source = this.#recoverySource();
      if (source) this.#enter(source.view, source.log ?? [], source.commitNumber ?? 0);
    }
    return this.#receive(from, message);
  }

  peerRestarted(peer: NodeId): this {
    this.#doViewChanges.delete(peer);
    this.#responses.delete(peer);
    if (this.#startViewChangeSenders.has(peer)) this.#restartedSenders++;
    this.#endRowIf(this.#recoverySource() !== undefined);
    return this.#record({ call: 'onPeerRestarted', with: peer }, `it learns that ${peer} has restarted`);
  }

  toRow(description: RowDescription): Row<VrState> {
    const steps = this.#steps.slice(0, this.#stepsMax);
    const start =
      this.#start.status === 'recovering' ? `is recovering with nonce ${NONCE}` : `has ${formatFields(this.#start)}`;
    return {
      ...description,
      reasons: {
        'missing-StartViewChange': 'A replica that moves to a new view broadcasts a StartViewChange.',
        'StartViewChange-view': 'A StartViewChange names the view that the replica has moved to.',
        'StartView-commitNumber':
          'The primary takes the highest commit number of all DoViewChanges, including its own.',
        'Recovery-nonce': "A Recovery message carries the replica's nonce, so that it can recognize the responses.",
        'DoViewChange-log': "A DoViewChange carries the replica's whole log.",
        'DoViewChange-lastNormalView': 'A DoViewChange says in which view the replica last had the status normal.',
        commitNumber: 'The commit number never decreases. It rises only with the log of a new view, or of a recovery.',
        lastNormalView: 'lastNormalView changes only when the replica gets the status normal, and is then its view.',
      },
      self: this.#self,
      servers: replicasOf(2 * this.#f + 1),
      state: { ...this.#start, nonce: NONCE },
      ...inSteps<VrState>(
        steps.map((step, i) => ({
          calls: [step.call],
          label: `event ${i + 1}`,
          check: ({ history, ...outcome }) => {
            if (step.isCheckDeferred) return undefined;
            const checked = history.slice(steps[i - 1]?.isCheckDeferred ? -2 : -1);
            return checkStep(step, { ...outcome, effects: checked.flatMap(({ effects }) => effects) });
          },
        })),
      ),
      shown: [`f = ${this.#f}; ${this.#self} ${start}`, ...steps.map(({ text }, i) => `${i + 1}. ${text}`)],
    };
  }

  /**
   * Starts a view change if `view` is later and the replica isn't recovering. Returns whether the replica is now
   * changing to `view`.
   */
  #tryJoinViewChange(view: number): boolean {
    const { status, view: current } = this.expected;
    if (status === 'recovering' || view <= current) return status === 'view-change' && view === current;
    this.expected = { ...this.expected, status: 'view-change', view };
    this.#startViewChangeSenders.clear();
    this.#doViewChanges.clear();
    this.#restartedSenders = 0;
    this.#requiredSends.push(...this.#toAll({ type: 'StartViewChange', view }));
    return true;
  }

  #enter(view: number, log: readonly Command[], commitNumber: number): void {
    this.expected = {
      status: 'normal',
      view,
      log,
      lastNormalView: view,
      commitNumber: Math.max(commitNumber, this.expected.commitNumber),
    };
    this.#responses.clear();
  }

  #recoverySource(): RecoveryResponse | undefined {
    const all = [...this.#responses.values()];
    return all.length > this.#f
      ? all.find(({ view, log }) => log && all.every((other) => other.view <= view))
      : undefined;
  }

  #buildDoViewChange({ view, log, lastNormalView, commitNumber } = this.expected): DoViewChange {
    return { type: 'DoViewChange', view, log, lastNormalView, commitNumber };
  }

  #buildStartView(): VrMessage {
    const { view, log, commitNumber } = this.expected;
    return { type: 'StartView', view, log, commitNumber };
  }

  #buildResponse(from: NodeId, { view, log, commitNumber }: ExpectedState, nonce: number): RecoveryResponse {
    return { type: 'RecoveryResponse', view, nonce, ...(this.primary(view) === from && { log, commitNumber }) };
  }

  #toAll(message: VrMessage): Send[] {
    return this.others.map((to) => ({ to, message }));
  }

  #optionalSends(): Send[] {
    const { status, view } = this.expected;
    if (status === 'recovering') return this.#toAll({ type: 'Recovery', nonce: NONCE });
    const sends = this.#toAll({ type: 'StartViewChange', view });
    if (status === 'normal' && this.primary(view) === this.#self) sends.push(...this.#toAll(this.#buildStartView()));
    if (status === 'view-change' && this.#startViewChangeSenders.size >= this.#f)
      sends.push({ to: this.primary(view), message: this.#buildDoViewChange() });
    return sends;
  }

  #endRowIf(mayDiffer: boolean): void {
    if (mayDiffer) this.#stepsMax = Math.min(this.#stepsMax, this.#steps.length);
  }

  #receive(replica: NodeId, message: VrMessage): this {
    return this.#record(
      { call: `on${message.type}`, with: { ...message, replica } },
      `${formatMessage(message)} from ${replica}`,
    );
  }

  #record(call: Call, event: string): this {
    const sets = this.#appended;
    const text = sets ? `its log grows to ${formatValue(sets.log)}; then ${event}` : event;
    this.#steps.push({
      call: { ...call, ...(sets && { sets }) },
      text,
      after: this.expected,
      required: this.#requiredSends,
      optional: this.#optionalSends(),
    });
    this.#requiredSends = [];
    this.#appended = undefined;
    return this;
  }
}

/** A replica in normal status, in a cluster of three. */
export const ofThree = (self: NodeId, log: LogShape = [0, 3, 1]): ReplicaHistory => new ReplicaHistory(1, self, log);

/** A replica in normal status, in a cluster of five. */
export const ofFive = (self: NodeId, log: LogShape = [0, 3, 1]): ReplicaHistory => new ReplicaHistory(2, self, log);

/** A replica that has restarted and had its first timeout, in a cluster of 2f + 1. */
export const recovering = (self: NodeId, f = 1): ReplicaHistory => new ReplicaHistory(f, self, 'recovering');

/** After each event of `history`, the replica's state and messages must match those of a correct replica. */
export function historyRow({
  history,
  ...description
}: RowDescription & { readonly history: ReplicaHistory }): Row<VrState> {
  return history.toRow(description);
}
