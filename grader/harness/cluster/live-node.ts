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
import { Diary } from './diary.ts';
import { faultOf, type Fault } from './fault.ts';
import {
  canDrain,
  drainMicrotasks,
  inNodeCode,
  microtasksDrained,
  outsideMicrotasks,
  printable,
  takeOffence,
  takeOutput,
  takeUnheard,
} from './guard.ts';
import {
  reachableFrom,
  type Birth,
  type Effect,
  type HeldNode,
  type Settlement,
  type StepInput,
  type StepOutput,
} from './held-node.ts';
import { NodeContext } from './node-context.ts';
import { takeInHand, TrialCalls } from './trial.ts';

interface PendingRpc {
  readonly resolve: (reply: unknown) => void;
  readonly reject: (error: Error) => void;
  readonly to: NodeId;
  readonly type: string;
  readonly timeoutMs: Milliseconds;
}

/** Opens a node whose code is in this realm. `files` are the learner's, for stack traces. */
export function openLive(program: NodeProgram<object>, birth: Birth, files: readonly string[]): HeldNode {
  beginStep();
  try {
    return inNodeCode(() => new LiveNode(program, birth, files));
  } catch (thrown) {
    const fault = takeOffence() ?? thrown;
    return stillborn(faultOf(fault, files));
  }
}

function stillborn(fault: Fault): HeldNode {
  return {
    born: {},
    durable: {},
    fault,
    step: () => {
      throw new Error('This node was never born.');
    },
    close: () => undefined,
  };
}

/** The code's side of the boundary: the live state, the promises, and the effects of the step in hand. */
export class LiveNode implements HeldNode {
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  /** To whom it may send. */
  readonly reachable: readonly NodeId[];
  readonly born: StateCopy;
  readonly durable: StateCopy;
  now: Milliseconds = 0;
  disk: StateCopy = {};
  isOver = false;
  readonly random: Random;

  readonly #program: NodeProgram<object>;
  readonly #files: readonly string[];
  readonly #calls: TrialCalls | undefined;
  /** Kept only where a call of this life is watched. */
  readonly #diary: Diary | undefined;
  #state: object;
  #effects: Effect[] = [];
  readonly #rpcs = new Map<RequestId, PendingRpc>();
  /** Who waits for writes, the oldest first. */
  readonly #writes: (() => void)[] = [];
  /** Who waits for a timer of its own, by the timer's name. */
  readonly #sleepers = new Map<string, () => void>();
  /** Settles when the last of those who want to be alone is done. */
  #lastAlone: Promise<unknown> = Promise.resolve();
  #ids = 0;
  /** Handlers whose promise has not settled. */
  #unsettled = 0;
  #fault: Fault | undefined;
  /** A frozen copy of the state, as of the last persist or the last step. */
  #copy: StateCopy;

  constructor(program: NodeProgram<object>, birth: Birth, files: readonly string[]) {
    const { node, servers, life, seed, contents, trial } = birth;
    this.id = node;
    this.peers = Object.freeze(servers.filter((other) => other !== node));
    this.reachable = reachableFrom(birth);
    this.random = randomFor(seed, life === 0 ? `node ${node}` : `node ${node}, life ${life}`);
    this.#program = program;
    this.#files = files;
    if (trial?.watched !== undefined)
      this.#diary = new Diary(() => frozenCopy(this.#state as StateCopy, this.#copy, 'the state'), files);
    this.#calls = trial && new TrialCalls(trial, this.#diary);
    takeInHand(this.#calls);
    this.#state = Object.assign(program.fresh(node, this.peers), thawedCopy(contents));
    this.born = this.#copy = frozenCopy(this.#state, undefined, 'the state') as StateCopy;
    this.durable = durablePart(program, this.born);
  }

  step(input: StepInput): StepOutput | Promise<StepOutput> {
    return canDrain ? outsideMicrotasks(() => this.#step(input)) : this.stepInTurns(input);
  }

  #step(input: StepInput): StepOutput {
    const before = this.#begin(input);
    drainMicrotasks();
    // Also where nothing came back: it may have begun something that nobody awaits.
    if (this.#afterStep(before)) drainMicrotasks();
    return this.#finish(before);
  }

  /** The same step, in which the event loop takes a turn wherever promises have to run. */
  async stepInTurns(input: StepInput): Promise<StepOutput> {
    const before = this.#begin(input);
    await microtasksDrained();
    if (this.#afterStep(before)) await microtasksDrained();
    return this.#finish(before);
  }

  /** Hands the event to the code. Answers with the state as it was. */
  #begin(input: StepInput): StateCopy {
    beginStep();
    takeInHand(this.#calls);
    this.now = input.now;
    this.disk = input.disk;
    // Code that waits for something may rightly hold on to the state.
    if (input.exchange && !this.#isWaiting() && this.#writes.length === 0) this.#state = thawedCopy(this.#copy);
    const before = this.#copy;
    const { settle, event } = input;
    const isAwaited = event.kind === 'timer' && this.#sleepers.has(event.name);
    this.#diary?.beginStep(isAwaited || settle !== undefined);
    if (settle) this.#settle(settle);
    // A reply that the code waited for is heard by its promise alone; the end of a write by the handler too.
    if (isAwaited) this.#wake(event.name);
    else if (!settle || settle.kind === 'written') inNodeCode(() => this.#handle(event, input.request));
    return before;
  }

  close(): void {
    this.isOver = true;
  }

  /** True when promises of this node's code wait for something that is still to happen. */
  #isWaiting(): boolean {
    return this.#unsettled > 0 || this.#rpcs.size > 0 || this.#sleepers.size > 0;
  }

  /** Answers whether the program has any such thing. */
  #afterStep(before: StateCopy): boolean {
    const { afterStep } = this.#program;
    if (!afterStep || this.#fault) return false;
    try {
      const due = inNodeCode(() => afterStep(this.#state, before, new NodeContext(this, undefined)));
      if (isThenable(due)) this.#await(due, undefined);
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
    if (settlement.kind === 'reply') rpc.resolve(settlement.reply);
    else rpc.reject(new RpcTimeout(rpc.to, rpc.type, rpc.timeoutMs));
  }

  #handle(event: NodeEvent, request: RequestId | undefined): void {
    try {
      const result = this.#program.step(this.#state, event, new NodeContext(this, request));
      if (isThenable(result)) this.#await(result, request);
      else if (result !== undefined && request !== undefined) this.reply(request, result);
    } catch (thrown) {
      this.#fail(thrown);
    }
  }

  #await(promise: PromiseLike<unknown>, request: RequestId | undefined): void {
    this.#unsettled++;
    promise.then(
      (result) => {
        this.#unsettled--;
        if (result === undefined || request === undefined) return;
        try {
          this.reply(request, result);
        } catch (thrown) {
          this.#fail(thrown);
        }
      },
      (thrown: unknown) => {
        this.#unsettled--;
        // A handler that doesn't care about a lost RPC is no worse for it.
        if (!isRpcTimeout(thrown)) this.#fail(thrown);
      },
    );
  }

  /** Ends a step: what it did, and the state as it is now. */
  #finish(before: StateCopy): StepOutput {
    const offence = takeOffence();
    if (offence) this.#fault = faultOf(offence, this.#files);
    const unheard = takeUnheard();
    if (unheard) this.#fault ??= unheardFault(unheard.error, this.#files);
    try {
      // A write in the middle of the step has left a copy of its own.
      const written = this.#copy === before ? undefined : this.#copy;
      this.#copy = frozenCopy(this.#state as StateCopy, this.#copy, 'the state');
      // One write with nothing after it has been compared with the state before.
      if (written && (written !== this.#copy || this.#writes.length > 1))
        this.#copy = withEqualFieldsOf(before, this.#copy);
    } catch (thrown) {
      this.#fail(thrown);
    }
    const effects = this.#effects;
    this.#effects = [];
    const doings = this.#fault ? undefined : this.#diary?.endStep();
    const digest = this.#digest();
    const fault = this.#fault;
    return {
      effects,
      after: this.#copy,
      ...(digest !== undefined && { digest }),
      output: takeOutput(),
      ...(this.#isWaiting() && { pending: this.#unsettled > 0 ? 'handler' : 'other' }),
      ...(this.#calls && { calls: this.#calls.take() }),
      ...(doings && { doings }),
      ...(fault && { fault }),
    };
  }

  #digest(): string | undefined {
    if (this.#fault) return undefined;
    try {
      const digest: unknown = inNodeCode(() => this.#program.digest?.(this.#copy));
      if (digest === undefined || typeof digest === 'string') return digest;
      throw new TypeError(`digest must return a text, and returned ${printable(digest)}`);
    } catch (thrown) {
      this.#fail(thrown);
      return undefined;
    }
  }

  #fail(thrown: unknown): void {
    this.#fault ??= faultOf(thrown, this.#files);
  }

  // What the context asks for.

  add(effect: Effect): void {
    if (this.isOver) return;
    this.#effects.push(effect);
    this.#diary?.note(effect);
  }

  reply(request: RequestId, response: unknown): void {
    this.add({ kind: 'reply', request, reply: frozenCopy(response, undefined, 'the reply') });
  }

  nextId(): RequestId {
    return ++this.#ids;
  }

  /**
   * A timer like any other, so that crashes, replay and exploration need to know of nothing else. Its name is the first that is free: so
   * equal situations look equal.
   */
  sleep(purpose: 'after' | 'soon' | 'work', afterMs?: Milliseconds): Promise<void> {
    if (this.isOver) return new Promise(() => undefined);
    let nth = 1;
    while (this.#sleepers.has(`${purpose} ${nth}`)) nth++;
    const name = `${purpose} ${nth}`;
    this.add({ kind: 'timer', name, ...(afterMs !== undefined && { afterMs }) });
    return new Promise((resolve) => {
      this.#sleepers.set(name, resolve);
    });
  }

  #wake(name: string): void {
    const resolve = this.#sleepers.get(name);
    this.#sleepers.delete(name);
    resolve?.();
  }

  /** Whoever comes next doesn't care how this one ends. Its promise is the caller's alone, so that an error which nobody awaits is noticed. */
  alone<T>(task: () => T | Promise<T>): Promise<T> {
    const before = this.#lastAlone;
    let leave = (): void => undefined;
    this.#lastAlone = new Promise<void>((resolve) => {
      leave = resolve;
    });
    return before.then(task).finally(leave);
  }

  openRpc(id: RequestId, to: NodeId, type: string, timeoutMs: Milliseconds): Promise<unknown> {
    if (this.isOver) return new Promise(() => undefined);
    return new Promise((resolve, reject) => {
      this.#rpcs.set(id, { resolve, reject, to, type, timeoutMs });
    });
  }

  /** Copies the state's persistent fields as they are now; the write takes its turn among the effects. */
  persist(): Promise<void> {
    // Code of a crashed life may still be running; it must not touch the next life's disk.
    if (this.isOver) return new Promise(() => undefined);
    this.#copy = frozenCopy(this.#state as StateCopy, this.#copy, 'the state');
    this.add({ kind: 'persist', contents: durablePart(this.#program, this.#copy) });
    return new Promise((resolve) => {
      this.#writes.push(resolve);
    });
  }
}

/** A field that changed and changed back is the field that it was. */
function withEqualFieldsOf(before: StateCopy, after: StateCopy): StateCopy {
  const changed = changedFields(before, after);
  if (changed.length > 0 && !changed.some((field) => isEqual(after[field], before[field]))) return after;
  const fields = Object.entries(after).map(
    ([field, value]) => [field, isEqual(value, before[field]) ? before[field] : value] as const,
  );
  return frozenCopy(Object.fromEntries(fields), before);
}

/** The fields of a state that are written to disk. */
function durablePart({ durable }: Pick<NodeProgram<object>, 'durable'>, state: StateCopy): StateCopy {
  const part: Record<string, unknown> = {};
  // A node of another role has other fields.
  for (const field of durable) if (field in state) part[field] = state[field];
  return frozenCopy(part, undefined, 'the state');
}

/** Node code may throw a proxy that throws when it is looked at. */
function isRpcTimeout(thrown: unknown): boolean {
  try {
    return thrown instanceof RpcTimeout;
  } catch {
    return false;
  }
}

/** An error that nobody awaits ends a real Node process. */
function unheardFault(error: unknown, files: readonly string[]): Fault {
  const fault = faultOf(error, files);
  if (!isRpcTimeout(error))
    return {
      ...fault,
      summary: `An error in async code that nobody awaits: ${fault.summary}`,
      ...(fault.error && { error: { ...fault.error, isUnawaited: true } }),
    };
  return {
    ...fault,
    summary: `An RPC was not answered, and the code didn’t catch that: ${fault.summary}`,
    finding: 'G-FLOATING',
  };
}

function isThenable(value: unknown): value is PromiseLike<unknown> {
  return typeof value === 'object' && value !== null && typeof (value as { then?: unknown }).then === 'function';
}
