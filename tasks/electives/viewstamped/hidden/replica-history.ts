import { inSteps, primaryOf, replicasOf, type Call, type Row } from '#harness/suite';
import type { Command, DoViewChange, NodeId, RecoveryResponse, VrMessage, VrState } from '#tasks/electives/viewstamped';
import { checkStep, format, formatFields, formatMessage, type Position, type Send, type Step } from './judge-step.ts';

const NONCE = 2;

/** A prefix of the log of a view's primary. All views share the first two operations; `c1` is view 1's third. */
function logIn(view: number, length: number): Command[] {
  return Array.from({ length }, (_, i) => ({
    op: 'put',
    key: String.fromCharCode(97 + i) + (i < 2 ? '' : String(view)),
    value: i,
  }));
}

/** A replica's log: the view in which it was last normal, its length, and its commit number, which is at most 2. */
export type LogShape = readonly [view: number, length: number, commitNumber: number];

const normalWith = ([view, length, commitNumber]: LogShape): Position => ({
  status: 'normal',
  view,
  log: logIn(view, length),
  lastNormalView: view,
  commitNumber,
});

/** Builds a row that delivers events to one replica, and models its required behaviour. */
export class ReplicaHistory {
  position: Position;
  readonly others: readonly NodeId[];
  readonly #f: number;
  readonly #self: NodeId;
  readonly #start: Position;
  readonly #steps: Step[] = [];
  readonly #joined = new Set<NodeId>();
  readonly #reports = new Map<NodeId, DoViewChange>();
  readonly #responses = new Map<NodeId, RecoveryResponse>();
  /** The number of joined replicas that have restarted since. A design may or may not count them. */
  #doubtful = 0;
  #required: Send[] = [];
  #appended: Pick<Position, 'log'> | undefined;
  /** The number of steps before the first one on which correct designs may differ. */
  #determinedSteps = Infinity;

  constructor(f: number, self: NodeId, start: LogShape | 'recovering') {
    this.#f = f;
    this.#self = self;
    this.others = replicasOf(2 * f + 1).filter((id) => id !== self);
    this.#start = this.position =
      start === 'recovering' ? { ...normalWith([0, 0, 0]), status: start } : normalWith(start);
    if (start === 'recovering') this.timeout();
  }

  primary(view: number): NodeId {
    return primaryOf(view, 2 * this.#f + 1);
  }

  timeout(): this {
    if (this.position.status === 'recovering') this.#required.push(...this.#toAll({ type: 'Recovery', nonce: NONCE }));
    else this.#isChangingTo(this.position.view + 1);
    return this.#record({ call: 'onTimeout' }, 'a timeout');
  }

  startViewChange(view: number, ...senders: readonly NodeId[]): this {
    for (const from of senders) {
      if (this.#isChangingTo(view) && !this.#joined.has(from) && this.#joined.add(from).size === this.#f) {
        this.#endIf(this.#doubtful > 0);
        if (this.primary(view) !== this.#self) this.#required.push({ to: this.primary(view), message: this.#report() });
      }
      this.#receive(from, { type: 'StartViewChange', view });
    }
    return this;
  }

  doViewChange(view: number, from: NodeId, shape: LogShape): this {
    const message = this.#report({ ...normalWith(shape), view });
    if (this.#isChangingTo(view) && this.#reports.set(from, message).size >= this.#f) {
      // A primary may wait for f StartViewChanges before it counts its own log.
      this.#endIf(this.#joined.size - this.#doubtful < this.#f);
      const all = [this.#report(), ...this.#reports.values()];
      const latest = Math.max(...all.map(({ lastNormalView }) => lastNormalView));
      const length = Math.max(...all.map(({ lastNormalView, log }) => (lastNormalView === latest ? log.length : 0)));
      const log = all.find((one) => one.lastNormalView === latest && one.log.length === length)?.log ?? [];
      this.#enter(view, log, Math.max(...all.map(({ commitNumber }) => commitNumber)));
      this.#required.push(...this.#toAll(this.#announcement()));
    }
    return this.#receive(from, message);
  }

  startView(shape: LogShape): this {
    const { view, log, commitNumber } = normalWith(shape);
    const lowest = { 'normal': this.position.view + 1, 'view-change': this.position.view, 'recovering': Infinity };
    if (view >= lowest[this.position.status]) this.#enter(view, log, commitNumber);
    return this.#receive(this.primary(view), { type: 'StartView', view, log, commitNumber });
  }

  /** Normal operation extends the log before the next event. */
  append(): this {
    const { view, log } = this.position;
    this.#appended = { log: [...log, ...logIn(view, log.length + 1).slice(-1)] };
    this.position = { ...this.position, ...this.#appended };
    return this;
  }

  missedView(view: number): this {
    this.#required.push({ to: this.primary(view), message: { type: 'GetState', view } });
    return this.#record({ call: 'onMissedView', with: view }, `it learns that view ${view} has started`);
  }

  recovery(from: NodeId): this {
    const nonce = 7;
    if (this.position.status === 'normal')
      this.#required.push({ to: from, message: this.#response(this.#self, this.position, nonce) });
    return this.#receive(from, { type: 'Recovery', nonce });
  }

  response(from: NodeId, view: number, { nonce = NONCE, length = 3 } = {}): this {
    const message = this.#response(from, normalWith([view, length, Math.min(2, length)]), nonce);
    if (this.position.status === 'recovering' && nonce === NONCE) {
      // The latest response may be the last to arrive, or the one with the highest view.
      this.#endIf(view < (this.#responses.get(from)?.view ?? 0));
      this.#responses.set(from, message);
      const source = this.#recoverySource();
      if (source) this.#enter(source.view, source.log ?? [], source.commitNumber ?? 0);
    }
    return this.#receive(from, message);
  }

  peerRestarted(peer: NodeId): this {
    this.#reports.delete(peer);
    this.#responses.delete(peer);
    if (this.#joined.has(peer)) this.#doubtful++;
    this.#endIf(this.#recoverySource() !== undefined);
    return this.#record({ call: 'onPeerRestarted', with: peer }, `it learns that ${peer} has restarted`);
  }

  row(tag: string, name: string, because: string): Row<VrState> {
    const steps = this.#steps.slice(0, this.#determinedSteps);
    const start =
      this.#start.status === 'recovering' ? `is recovering with nonce ${NONCE}` : `has ${formatFields(this.#start)}`;
    return {
      name,
      because,
      tags: [tag],
      self: this.#self,
      servers: replicasOf(2 * this.#f + 1),
      state: { ...this.#start, nonce: NONCE },
      ...inSteps<VrState>(
        steps.map((step, i) => ({
          calls: [step.call],
          label: `step ${i + 1}`,
          check: (outcome) => checkStep(step, outcome),
        })),
      ),
      shown: [`f = ${this.#f}; ${this.#self} ${start}`, ...steps.map(({ text }, i) => `${i + 1}. ${text}`)],
    };
  }

  #isChangingTo(view: number): boolean {
    const { status, view: current } = this.position;
    if (status === 'recovering' || view <= current) return status === 'view-change' && view === current;
    this.position = { ...this.position, status: 'view-change', view };
    this.#joined.clear();
    this.#reports.clear();
    this.#doubtful = 0;
    this.#required.push(...this.#toAll({ type: 'StartViewChange', view }));
    return true;
  }

  #enter(view: number, log: readonly Command[], commitNumber: number): void {
    this.position = {
      status: 'normal',
      view,
      log,
      lastNormalView: view,
      commitNumber: Math.max(commitNumber, this.position.commitNumber),
    };
    this.#responses.clear();
  }

  #recoverySource(): RecoveryResponse | undefined {
    const all = [...this.#responses.values()];
    return all.length > this.#f
      ? all.find(({ view, log }) => log && all.every((other) => other.view <= view))
      : undefined;
  }

  #report({ view, log, lastNormalView, commitNumber } = this.position): DoViewChange {
    return { type: 'DoViewChange', view, log, lastNormalView, commitNumber };
  }

  #announcement(): VrMessage {
    const { view, log, commitNumber } = this.position;
    return { type: 'StartView', view, log, commitNumber };
  }

  #response(from: NodeId, { view, log, commitNumber }: Position, nonce: number): RecoveryResponse {
    return { type: 'RecoveryResponse', view, nonce, ...(this.primary(view) === from && { log, commitNumber }) };
  }

  #toAll(message: VrMessage): Send[] {
    return this.others.map((to) => ({ to, message }));
  }

  #repeatable(): Send[] {
    const { status, view } = this.position;
    if (status === 'recovering') return this.#toAll({ type: 'Recovery', nonce: NONCE });
    const sends = this.#toAll({ type: 'StartViewChange', view });
    if (status === 'normal' && this.primary(view) === this.#self) sends.push(...this.#toAll(this.#announcement()));
    if (status === 'view-change' && this.#joined.size >= this.#f)
      sends.push({ to: this.primary(view), message: this.#report() });
    return sends;
  }

  #endIf(mayDiffer: boolean): void {
    if (mayDiffer) this.#determinedSteps = Math.min(this.#determinedSteps, this.#steps.length);
  }

  #receive(replica: NodeId, message: VrMessage): this {
    return this.#record(
      { call: `on${message.type}`, with: { ...message, replica } },
      `${formatMessage(message)} from ${replica}`,
    );
  }

  #record(call: Call, event: string): this {
    const sets = this.#appended;
    const text = sets ? `its log grows to ${format(sets.log)}; then ${event}` : event;
    this.#steps.push({
      call: { ...call, ...(sets && { sets }) },
      text,
      after: this.position,
      required: this.#required,
      optional: this.#repeatable(),
    });
    this.#required = [];
    this.#appended = undefined;
    return this;
  }
}
