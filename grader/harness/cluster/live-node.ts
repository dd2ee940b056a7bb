import type { Mutable } from '../../base/utility-types.ts';
import { frozenCopy, isEqual, thawedCopy } from '../kernel/plain.ts';
import { randomFor, type Random } from '../kernel/random.ts';
import {
  RpcTimeout,
  type Milliseconds,
  type NodeEvent,
  type NodeId,
  type NodeProgram,
  type RequestId,
} from '../node/node.ts';
import type { StateCopy } from '../trace/events.ts';
import { changedFields } from '../trace/trace.ts';
import { beginStep } from './calls.ts';
import { CallRecorder } from './call-recorder.ts';
import { CaveatFinder, checkTimer, takeCaveat } from './caveats.ts';
import { peekOutput, setOutputSource, takeOutput } from './console/output.ts';
import { faultOf, isEndlessLoop, type Fault } from './code-error.ts';
import {
  canDrainMicrotasks,
  drainMicrotasks,
  inNodeCode,
  waitForMicrotasks,
  outsideMicrotasks,
  printable,
  takeGuardViolation,
  takeUnhandledRejection,
} from './guard.ts';
import {
  reachableFrom,
  type NodeInit,
  type Effect,
  type HostedNode,
  type Settlement,
  type StepInput,
  type StepOutput,
} from './hosted-node.ts';
import { bindOperations, NodeContext, type BoundOperations } from './node-context.ts';
import { checkEffectCount, resetStepLimits } from './step-limits.ts';
import { stepObserver } from './step-observer.ts';
import { setActiveTrialCalls, TrialCalls } from './trial.ts';

interface PendingRpc {
  readonly resolve: (reply: unknown) => void;
  readonly reject: (error: Error) => void;
  readonly onTimeout: ((error: Error) => void) | undefined;
  readonly to: NodeId;
  readonly type: string;
  readonly timeoutMs: Milliseconds;
}

/** Creates a node whose code runs in this JavaScript realm. `files` identify the learner's code in stack traces. */
export function openLive(program: NodeProgram<object>, init: NodeInit, files: readonly string[]): HostedNode {
  beginStep();
  resetStepLimits();
  try {
    return inNodeCode(() => new LiveNode(program, init, files));
  } catch (thrown) {
    // Discard the pending caveat, so that it isn't attributed to the next step.
    takeCaveat();
    const fault = takeGuardViolation() ?? thrown;
    return createFailedNode(faultOf(fault, files));
  }
}

function createFailedNode(fault: Fault): HostedNode {
  return {
    born: {},
    durable: {},
    fault,
    step: () => {
      throw new Error('This node failed to initialize.');
    },
    close: () => undefined,
  };
}

/** Runs a node program in this realm. Owns its mutable state, its pending promises and the current step's effects. */
export class LiveNode implements HostedNode {
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  /** The nodes that it may send to. */
  readonly reachable: readonly NodeId[];
  /** The initial state. */
  readonly born: StateCopy;
  /** The persistent fields of the initial state. */
  readonly durable: StateCopy;
  now: Milliseconds = 0;
  disk: StateCopy = {};
  isClosed = false;
  readonly random: Random;

  readonly #program: NodeProgram<object>;
  readonly #files: readonly string[];
  readonly #calls: TrialCalls | undefined;
  /** Set only if a trial (a rerun that locates a bug) records one of this node's calls. */
  readonly #recorder: CallRecorder | undefined;
  readonly #operations: BoundOperations = bindOperations(this);
  readonly #caveats = new CaveatFinder();
  #state: object;
  #effects: Effect[] = [];
  readonly #rpcs = new Map<RequestId, PendingRpc>();
  /** Resolvers of pending writes, oldest first. */
  readonly #writes: (() => void)[] = [];
  /** Resolvers of pending sleeps, by timer name. */
  readonly #sleepers = new Map<string, () => void>();
  /** Resolves when the last queued exclusive task has finished. */
  #exclusiveTail: Promise<unknown> = Promise.resolve();
  #lastId = 0;
  #pendingHandlerCount = 0;
  #fault: Fault | undefined;
  /** A frozen copy of the state, as of the last persist or the last step. An untraced node's is shallow. */
  #snapshot: StateCopy;
  readonly #isUntraced: boolean;
  /** The contents of an untraced node's last write. */
  #persisted: StateCopy | undefined;

  constructor(program: NodeProgram<object>, init: NodeInit, files: readonly string[]) {
    const { node, servers, life, seed, contents, trial } = init;
    this.id = node;
    this.peers = Object.freeze(servers.filter((other) => other !== node));
    this.reachable = reachableFrom(init);
    this.random = randomFor(seed, life === 0 ? `node ${node}` : `node ${node}, life ${life}`);
    this.#program = program;
    this.#files = files;
    this.#isUntraced = init.isUntraced === true;
    if (trial?.watched !== undefined)
      this.#recorder = new CallRecorder(() => frozenCopy(this.#state as StateCopy, this.#snapshot, 'the state'), files);
    this.#calls = trial && new TrialCalls(trial, this.#recorder);
    setActiveTrialCalls(this.#calls);
    setOutputSource({ owner: this, now: 0, isMuted: false });
    this.#state = Object.assign(program.fresh(node, this.peers, life), thawedCopy(contents));
    this.born = this.#snapshot = frozenCopy(this.#state, undefined, 'the state') as StateCopy;
    this.durable = durablePart(program, this.born);
  }

  step(input: StepInput): StepOutput | Promise<StepOutput> {
    return canDrainMicrotasks ? outsideMicrotasks(() => this.#step(input)) : this.stepAsync(input);
  }

  #step(input: StepInput): StepOutput {
    const before = this.#begin(input);
    drainMicrotasks();
    // Drain even if the hook returned no promise, because it may have started unawaited work.
    if (this.#afterStep(before)) drainMicrotasks();
    return this.#finish(before);
  }

  /** Like `step`, but yields to the event loop to run promises, as browsers require. */
  async stepAsync(input: StepInput): Promise<StepOutput> {
    const before = this.#begin(input);
    await waitForMicrotasks();
    if (this.#afterStep(before)) await waitForMicrotasks();
    return this.#finish(before);
  }

  /** Passes the event to the code and returns the previous state. */
  #begin(input: StepInput): StateCopy {
    beginStep();
    resetStepLimits([this.#snapshot, input.event], input.hasLargeInput);
    setActiveTrialCalls(this.#calls);
    setOutputSource({ owner: this, now: input.now, isMuted: input.isMuted === true });
    this.now = input.now;
    this.disk = input.disk;
    // `exchange` replaces the state with a copy, to expose references held outside it. Skip that while async code is
    // suspended, because such code may legitimately hold a reference.
    if (input.exchange && !this.#isWaiting() && this.#writes.length === 0) this.#state = thawedCopy(this.#snapshot);
    const before = this.#snapshot;
    const { settle, event } = input;
    stepObserver?.onStep(this.id, event, this.#state);
    const isSleepTimer = event.kind === 'timer' && this.#sleepers.has(event.name);
    this.#recorder?.beginStep(isSleepTimer || settle !== undefined);
    if (settle) this.#settle(settle);
    // Sleeps and RPCs only settle their promises. A completed write also goes to the handler.
    if (isSleepTimer) this.#wake(event.name);
    else if (!settle || settle.kind === 'written') inNodeCode(() => this.#handle(event, input.request));
    return before;
  }

  close(): void {
    this.isClosed = true;
  }

  /** Whether a handler, an RPC or a sleep is pending. */
  #isWaiting(): boolean {
    return this.#pendingHandlerCount > 0 || this.#rpcs.size > 0 || this.#sleepers.size > 0;
  }

  /** Runs the program's `afterStep` hook, if any, and returns whether it ran. */
  #afterStep(before: StateCopy): boolean {
    const { afterStep } = this.#program;
    if (!afterStep || this.#fault) return false;
    try {
      const result = inNodeCode(() =>
        afterStep(this.#state, before, new NodeContext(this, this.#operations, undefined)),
      );
      if (isThenable(result)) this.#await(result, undefined);
    } catch (thrown) {
      this.#fail(thrown);
    }
    return true;
  }

  #settle(settlement: Settlement): void {
    if (settlement.kind === 'written') return this.#writes.shift()?.();
    const rpc = this.#rpcs.get(settlement.id);
    this.#rpcs.delete(settlement.id);
    if (!rpc) return;
    if (settlement.kind === 'reply') return rpc.resolve(settlement.reply);
    const error = new RpcTimeout(rpc.to, rpc.type, rpc.timeoutMs);
    rpc.onTimeout?.(error);
    rpc.reject(error);
  }

  #handle(event: NodeEvent, request: RequestId | undefined): void {
    try {
      const result = this.#program.step(this.#state, event, new NodeContext(this, this.#operations, request));
      if (isThenable(result)) this.#await(result, request);
      else if (result !== undefined && request !== undefined) this.reply(request, result, 'the returned value');
    } catch (thrown) {
      this.#fail(thrown);
    }
  }

  #await(promise: PromiseLike<unknown>, request: RequestId | undefined): void {
    this.#pendingHandlerCount++;
    promise.then(
      (result) => {
        this.#pendingHandlerCount--;
        if (result === undefined || request === undefined) return;
        try {
          this.reply(request, result, 'the returned value');
        } catch (thrown) {
          this.#fail(thrown);
        }
      },
      (thrown: unknown) => {
        this.#pendingHandlerCount--;
        // A handler is allowed to end with an uncaught RPC timeout.
        if (!isRpcTimeout(thrown)) this.#fail(thrown);
      },
    );
  }

  /** Ends a step and collects its effects and resulting state. */
  #finish(before: StateCopy): StepOutput {
    stepObserver?.onStepEnd?.(peekOutput());
    const violation = takeGuardViolation();
    if (violation) this.#fault = faultOf(violation, this.#files);
    const caveat = this.#caveats.endStep(this.#writes.length > 0);
    const rejection = takeUnhandledRejection();
    if (rejection) this.#fault ??= unhandledRejectionFault(rejection.error, this.#files);
    // An endless loop may have left a huge state, which is not worth copying.
    if (this.#fault && isEndlessLoop(this.#fault)) return this.#rollBackStep(before, this.#fault);
    try {
      // A persist during the step has already replaced the snapshot.
      const written = this.#snapshot === before ? undefined : this.#snapshot;
      this.#snapshot = this.#isUntraced
        ? { ...this.#state }
        : frozenCopy(this.#state as StateCopy, this.#snapshot, 'the state');
      // Restore the identity of fields that changed and changed back. This is unnecessary after a single persist with
      // no later change, whose snapshot was compared with `before` directly.
      if (written && (written !== this.#snapshot || this.#writes.length > 1))
        this.#snapshot = withEqualFieldsOf(before, this.#snapshot);
    } catch (thrown) {
      this.#fail(thrown);
    }
    const effects = this.#effects;
    this.#effects = [];
    const actions = this.#fault ? undefined : this.#recorder?.endStep();
    const digest = this.#digest();
    const result: Mutable<StepOutput> = { effects, after: this.#snapshot, output: takeOutput() };
    if (digest !== undefined) result.digest = digest;
    if (this.#isWaiting()) result.pending = this.#pendingHandlerCount > 0 ? 'handler' : 'other';
    if (this.#calls) result.calls = this.#calls.take();
    if (actions) result.doings = actions;
    if (caveat) result.caveat = caveat;
    if (this.#fault) result.fault = this.#fault;
    return result;
  }

  #rollBackStep(before: StateCopy, fault: Fault): StepOutput {
    this.#effects = [];
    this.#snapshot = before;
    this.#state = thawedCopy(before);
    return {
      effects: [],
      after: before,
      output: takeOutput(),
      ...(this.#calls && { calls: this.#calls.take() }),
      fault,
    };
  }

  #digest(): string | undefined {
    if (this.#fault || this.#isUntraced) return undefined;
    try {
      const digest: unknown = inNodeCode(() => this.#program.digest?.(this.#snapshot));
      if (digest === undefined || typeof digest === 'string') return digest;
      throw new TypeError(`digest must return a string, but returned ${printable(digest)}`);
    } catch (thrown) {
      this.#fail(thrown);
      return undefined;
    }
  }

  #fail(thrown: unknown): void {
    this.#fault ??= faultOf(thrown, this.#files);
  }

  // Operations called by `NodeContext`.

  addEffect(effect: Effect): void {
    if (this.isClosed) return;
    checkEffectCount(this.#effects.length + 1);
    this.#effects.push(effect);
    if (effect.kind === 'timer') checkTimer(effect.name, this.id, this.#program);
    this.#recorder?.recordEffect(effect);
    stepObserver?.onEffect(effect);
  }

  /** `label` names the response in the error if it is not plain data. */
  reply(request: RequestId, response: unknown, label: string = 'the reply'): void {
    this.addEffect({ kind: 'reply', request, reply: frozenCopy(response, undefined, label) });
  }

  nextId(): RequestId {
    return ++this.#lastId;
  }

  /**
   * Implements a sleep as an ordinary timer, so crashes, replay and exploration need no special case. Uses the first
   * free timer name, so that equivalent states compare equal.
   */
  sleep(purpose: 'after' | 'soon' | 'work', afterMs?: Milliseconds): Promise<void> {
    if (this.isClosed) return new Promise(() => undefined);
    let nth = 1;
    while (this.#sleepers.has(`${purpose} ${nth}`)) nth++;
    const name = `${purpose} ${nth}`;
    this.addEffect({ kind: 'timer', name, ...(afterMs !== undefined && { afterMs }) });
    return new Promise((resolve) => {
      this.#sleepers.set(name, resolve);
    });
  }

  #wake(name: string): void {
    const resolve = this.#sleepers.get(name);
    this.#sleepers.delete(name);
    resolve?.();
  }

  /**
   * Runs tasks one at a time, whether or not earlier ones fail. The queue doesn't chain on the returned promise, so an
   * unawaited rejection is still reported.
   */
  runExclusive<T>(task: () => T | Promise<T>): Promise<T> {
    const before = this.#exclusiveTail;
    let release = (): void => undefined;
    this.#exclusiveTail = new Promise<void>((resolve) => {
      release = resolve;
    });
    return before.then(task).finally(release);
  }

  openRpc(id: RequestId, to: NodeId, type: string, timeoutMs: Milliseconds): Promise<unknown> {
    if (this.isClosed) return new Promise(() => undefined);
    return new Promise((resolve, reject) => {
      this.#rpcs.set(id, { resolve, reject, to, type, timeoutMs, onTimeout: stepObserver?.onAsyncCall?.() });
    });
  }

  /** Snapshots the persistent fields and queues the write in order with the other effects. */
  persist(): Promise<void> {
    // Code of a crashed incarnation may still be running, and must not write to the disk.
    if (this.isClosed) return new Promise(() => undefined);
    this.addEffect({ kind: 'persist', contents: this.#copyDurableFields() });
    return new Promise((resolve) => {
      this.#writes.push(resolve);
    });
  }

  #copyDurableFields(): StateCopy {
    const state = this.#state as StateCopy;
    if (this.#isUntraced) return (this.#persisted = durablePart(this.#program, state, this.#persisted));
    this.#snapshot = frozenCopy(state, this.#snapshot, 'the state');
    return durablePart(this.#program, this.#snapshot);
  }
}

/** Returns `after`, reusing the objects of `before` for equal fields so that they don't count as changed. */
function withEqualFieldsOf(before: StateCopy, after: StateCopy): StateCopy {
  const changed = changedFields(before, after);
  if (changed.length > 0 && !changed.some((field) => isEqual(after[field], before[field]))) return after;
  const fields = Object.entries(after).map(
    ([field, value]) => [field, isEqual(value, before[field]) ? before[field] : value] as const,
  );
  return frozenCopy(Object.fromEntries(fields), before);
}

/** The fields of a state that are written to disk. Parts that equal those of `before` are reused. */
function durablePart(
  { durable }: Pick<NodeProgram<object>, 'durable'>,
  state: StateCopy,
  before?: StateCopy,
): StateCopy {
  const part: Record<string, unknown> = {};
  // `durable` may list fields that only nodes of another role have.
  for (const field of durable) if (field in state) part[field] = state[field];
  return frozenCopy(part, before, 'the state');
}

/** `instanceof` can throw if node code threw a `Proxy` object. */
function isRpcTimeout(thrown: unknown): boolean {
  try {
    return thrown instanceof RpcTimeout;
  } catch {
    return false;
  }
}

/** An unhandled rejection is a fault, because it would terminate a real Node.js process. */
function unhandledRejectionFault(error: unknown, files: readonly string[]): Fault {
  const fault = faultOf(error, files);
  // Awaiting the code that threw would not change the value.
  if (fault.finding === 'G-NOT-PLAIN' || fault.finding === 'G-SHAPE') return fault;
  if (!isRpcTimeout(error))
    return {
      ...fault,
      summary: `In an async call that runs in the background: ${fault.summary}`,
      ...(fault.error && { error: { ...fault.error, isUnawaited: true } }),
    };
  return {
    ...fault,
    summary: `An RPC timed out, and the code didn't catch the error: ${fault.summary}`,
    finding: 'G-FLOATING',
  };
}

function isThenable(value: unknown): value is PromiseLike<unknown> {
  return typeof value === 'object' && value !== null && typeof (value as { then?: unknown }).then === 'function';
}
