import type { Fault } from '../cluster/code-error.ts';
import { isSleep, type Effect, type HostedNode, type StepInput, type StepOutput } from '../cluster/hosted-node.ts';
import { isEqual, isRecord } from '../kernel/plain.ts';
import type { Milliseconds, RequestId } from '../node/node.ts';
import type { EmittedEffect, StateCopy } from '../trace/events.ts';
import { BRIEF_MS, type Pace } from './pace.ts';
import { RowClock } from './row-clock.ts';

/**
 * One call in a row (test case) of a table-driven test. `call` names an exported function, which is called as
 * `handler(state, with, context, parts)`; `parts` holds the node's task modules. A name such as
 * `parts.machine.applyCommitted` calls one of those, to advance the state between two calls.
 *
 * Unless the call has `mayWait`, the clock advances until its handler has finished. Then up to 50 ms pass for deferred
 * work (see `pace.ts`). If `with` is `{ from, request, reply }` and the handler does nothing, the reply goes to the
 * pending `ctx.rpc` for that request.
 */
export interface Call {
  readonly call: string;
  readonly with?: unknown;
  /** Explicit arguments, replacing `with` and the context. They follow the state, unless the function is pure. */
  readonly args?: readonly unknown[];
  /**
   * The index of an earlier call in the row whose result becomes the input, overridden by the fields of `with`. A
   * record maps individual input fields to such indexes.
   */
  readonly resultOf?: number | Readonly<Record<string, number>>;
  /** State fields to overwrite before the call, as if other handlers had run. */
  readonly sets?: Readonly<Record<string, unknown>>;
  /** A state field, such as `machine`, to pass instead of the whole state. No context is passed then. */
  readonly on?: string;
  /** Omits the state argument: the function receives `with` and the context. */
  readonly stateless?: true;
  /** The server's clock at the call. Timers and sleeps that are due by then end first. Defaults to 0. */
  readonly atMs?: Milliseconds;
  /** How much time passes after the call, if the task lets code defer its work for that long. */
  readonly thenMs?: Milliseconds;
  /** The call runs on another server, which has its own clock and none of the earlier calls' timers and sleeps. */
  readonly isOtherServer?: true;
  /** Allows the call to stay pending, for example until a later call delivers the reply to its RPC. */
  readonly mayWait?: true;
  /**
   * How many timers, including `ctx.work()` completions, fire during this call. The rest fire after the next call
   * starts. Defaults to all.
   */
  readonly timers?: number;
  /** Delays the call's writes until the next call has started. Use it with `mayWait`. */
  readonly defersWrites?: true;
  /** Catches an error thrown by the function and turns it into the result `'refused'`. */
  readonly catchesError?: true;
  /**
   * Mutates the objects nested in the result, to detect aliasing of the state. Expectations see the unmodified result.
   */
  readonly mutatesResult?: true;
  /** Allows 400 times the loop iterations, for an input that a correct solution may take millions of steps to scan. */
  readonly hasLargeInput?: true;
}

/** The outcome of one call on a fixture. */
export interface FixtureOutcome {
  /** The returned or resolved value. */
  readonly result: unknown;
  readonly state: StateCopy;
  /** The emitted effects, in order. */
  readonly effects: readonly EmittedEffect[];
  readonly output: readonly string[];
  readonly fault?: Fault;
  /** Whether the call's promise was still unsettled after all due events were delivered. */
  readonly isPending: boolean;
}

type FollowUpEvent = Pick<StepInput, 'event' | 'settle'>;

/** An event that waits for the row's clock. */
interface Delayed {
  readonly due: FollowUpEvent;
  /** `retry` is a timer that was set in a call that sent a message. */
  readonly kind: 'timer' | 'retry' | 'rpc';
}

type SendEffect = Extract<Effect, { kind: 'send' }>;

/** What has happened so far during one call. */
interface Progress {
  readonly call: Call;
  readonly request: RequestId;
  readonly effects: EmittedEffect[];
  readonly output: string[];
  /** The effects that have not been handled yet. */
  readonly queue: Effect[];
  last?: StepOutput;
  result?: unknown;
  /** Whether the call resolved an RPC. Its result is then that of the earlier call that awaited the RPC. */
  resolvesRpc?: boolean;
  stepsLeft: number;
  timersLeft: number;
}

/** Limit on follow-up steps per call, so that a polling loop or periodic timer doesn't run forever. */
const STEPS_MAX = 200;

export interface FixtureTiming {
  readonly pace: Pace;
  /** Whether a timer belongs to the node's supplied code, which doesn't run on a fixture. */
  readonly isNodeTimer: (name: string) => boolean;
  /** Called when the pace may affect the outcome. */
  readonly onWait: () => void;
}

/** Drives a single node without a cluster. Handlers are called one at a time, and writes complete at once by default. */
export class NodeFixture {
  readonly #node: HostedNode;
  readonly #timing: FixtureTiming;
  readonly #clock = new RowClock<Delayed>();
  #disk: StateCopy;
  #state: StateCopy;
  #requests = 0;
  #previousCall: Call | undefined;
  readonly #pendingRpcs = new Map<RequestId, SendEffect>();
  /** Timers and writes postponed to the next call because of `STEPS_MAX`, `Call.timers` or `Call.defersWrites`. */
  readonly #deferredEffects: Effect[] = [];

  constructor(node: HostedNode, timing: FixtureTiming) {
    this.#node = node;
    this.#timing = timing;
    this.#disk = node.durable;
    // `born` is the initial state.
    this.#state = node.born;
  }

  async perform(call: Call): Promise<FixtureOutcome> {
    const progress: Progress = {
      call,
      request: ++this.#requests,
      effects: [],
      output: [],
      queue: [],
      stepsLeft: STEPS_MAX,
      timersLeft: Infinity,
    };
    await this.#advanceToCall(progress);
    if (!progress.last?.fault) await this.#runCall(progress);
    this.#previousCall = call;
    const { result, effects, output } = progress;
    const { after, pending, fault } = progress.last as StepOutput;
    return { result, state: after, effects, output, isPending: pending === 'handler', ...(fault && { fault }) };
  }

  /** Lets the time before a call pass. What happens meanwhile counts as part of that call. */
  async #advanceToCall(progress: Progress): Promise<void> {
    const { atMs = 0, isOtherServer } = progress.call;
    const previousMs = this.#previousCall?.atMs ?? 0;
    if (isOtherServer) this.#clock.clear();
    if (isOtherServer || atMs < previousMs) return this.#clock.resetTo(atMs);
    // A call with a limit on timers is meant to be interrupted by this one.
    if (atMs > previousMs && this.#previousCall?.timers === undefined) await this.#proceed(progress, () => atMs);
    this.#clock.now = Math.max(this.#clock.now, atMs);
  }

  async #runCall(progress: Progress): Promise<void> {
    const { call, request } = progress;
    progress.stepsLeft = STEPS_MAX;
    progress.timersLeft = call.timers ?? Infinity;
    progress.queue.push(...this.#deferredEffects.splice(0));
    const before = this.#state;
    const { fault, effects, after } = await this.#step(progress, { event: { kind: 'client', message: call }, request });
    const rpcReply = this.#takeRpcReply(call);
    // A solution that awaits `ctx.rpc` may leave its reply handler empty. If the handler did nothing, resolve the RPC
    // instead.
    if (rpcReply && !fault && effects.length === 0 && isEqual(after, { ...before, ...call.sets })) {
      progress.resolvesRpc = true;
      await this.#step(progress, rpcReply);
    }
    const startMs = call.atMs ?? this.#clock.now;
    await this.#proceed(progress, (delayed) => {
      if (progress.last?.pending === 'handler' && !call.mayWait) return Infinity;
      return startMs + (call.thenMs ?? (this.#waitsBrieflyFor(delayed, call) ? BRIEF_MS : 0));
    });
  }

  #waitsBrieflyFor({ kind }: Delayed, { atMs }: Call): boolean {
    // The next call may carry an RPC's reply.
    if (kind === 'rpc') return false;
    return this.#timing.pace === 'brief' || (kind === 'timer' && atMs === undefined);
  }

  /** Handles the queued effects, and the timers and RPC timeouts that are due by their deadlines. */
  async #proceed(progress: Progress, deadlineOf: (delayed: Delayed) => Milliseconds): Promise<void> {
    while (!progress.last?.fault) {
      const effect = progress.queue.shift();
      const due = effect ? this.#handle(effect, progress) : this.#takeDue(progress, deadlineOf);
      if (due) await this.#step(progress, due);
      else if (!effect) return;
    }
  }

  async #step(progress: Progress, input: FollowUpEvent & Pick<StepInput, 'request'>): Promise<StepOutput> {
    const { hasLargeInput = false } = progress.call;
    const last = await this.#node.step({ now: this.#clock.now, disk: this.#disk, hasLargeInput, ...input });
    this.#state = last.after;
    progress.last = last;
    progress.output.push(...last.output);
    progress.queue.push(...last.effects);
    return last;
  }

  #takeDue(progress: Progress, deadlineOf: (delayed: Delayed) => Milliseconds): FollowUpEvent | undefined {
    if (progress.stepsLeft-- <= 0 || progress.timersLeft <= 0) return undefined;
    const due = this.#clock.takeDue(deadlineOf)?.due;
    if (due) progress.timersLeft--;
    const settle = due?.settle;
    if (settle?.kind === 'timeout') {
      this.#timing.onWait();
      this.#pendingRpcs.delete(settle.id);
    }
    return due;
  }

  /** Records an effect, and returns the event that it triggers at once. */
  #handle(effect: Effect, progress: Progress): FollowUpEvent | undefined {
    if (effect.kind === 'persist' && progress.call.defersWrites) {
      this.#deferredEffects.push(effect);
      return undefined;
    }
    progress.effects.push(...toEmittedEffects(effect));
    switch (effect.kind) {
      case 'reply':
        // Only the first reply to a request would be sent.
        if (progress.resolvesRpc || (effect.request === progress.request && progress.result === undefined))
          progress.result = effect.reply;
        return undefined;
      case 'send':
        if (effect.timeoutMs !== undefined) this.#openRpc(effect, effect.timeoutMs);
        return undefined;
      case 'persist':
        this.#disk = effect.contents;
        return progress.stepsLeft-- > 0 ? { event: { kind: 'durable' }, settle: { kind: 'written' } } : undefined;
      case 'cancel':
        this.#clock.cancel(timerKey(effect.name));
        return undefined;
      case 'timer':
        return this.#setTimer(effect, progress);
      default:
        return undefined;
    }
  }

  /** A timer that doesn't wait for the clock fires at once, unless a later effect resets or cancels it. */
  #setTimer(effect: Extract<Effect, { kind: 'timer' }>, progress: Progress): FollowUpEvent | undefined {
    const { name, afterMs } = effect;
    const due: FollowUpEvent = { event: { kind: 'timer', name } };
    if (afterMs && this.#timing.pace !== 'instant' && !this.#timing.isNodeTimer(name)) {
      this.#timing.onWait();
      const hasSent = [...progress.effects, ...progress.queue].some(({ kind }) => kind === 'send');
      this.#clock.set(timerKey(name), afterMs, { due, kind: hasSent ? 'retry' : 'timer' });
      return undefined;
    }
    this.#clock.cancel(timerKey(name));
    const isSuperseded =
      !isSleep(name) &&
      progress.queue.some((other) => (other.kind === 'timer' || other.kind === 'cancel') && other.name === name);
    if (isSuperseded) return undefined;
    if (progress.stepsLeft-- > 0 && progress.timersLeft-- > 0) return due;
    this.#deferredEffects.push(effect);
    return undefined;
  }

  #openRpc(rpc: SendEffect, timeoutMs: Milliseconds): void {
    this.#pendingRpcs.set(rpc.id, rpc);
    if (this.#timing.pace === 'instant') return;
    const event = { kind: 'timer', name: 'rpc timeout' } as const;
    this.#clock.set(rpcKey(rpc), timeoutMs, { due: { event, settle: { kind: 'timeout', id: rpc.id } }, kind: 'rpc' });
  }

  /** If the call carries the reply to a pending RPC, removes that RPC and returns the event that resolves it. */
  #takeRpcReply({ with: answer }: Call): FollowUpEvent | undefined {
    if (!isRecord(answer)) return undefined;
    const { from, request, reply } = answer;
    const rpc = [...this.#pendingRpcs.values()].find(
      ({ to, message }) => to === from && isEqual(withoutUnsetFlags(message), withoutUnsetFlags(request)),
    );
    if (!rpc) return undefined;
    this.#pendingRpcs.delete(rpc.id);
    this.#clock.cancel(rpcKey(rpc));
    return {
      event: { kind: 'reply', from: rpc.to, request: rpc.message, reply },
      settle: { kind: 'reply', id: rpc.id, reply },
    };
  }
}

const timerKey = (name: string): string => `timer ${name}`;
const rpcKey = ({ id }: SendEffect): string => `rpc ${id}`;

/** Drops false and undefined fields, so that `preVote: false` matches a message without that flag. */
function withoutUnsetFlags(message: unknown): unknown {
  return isRecord(message)
    ? Object.fromEntries(Object.entries(message).filter(([, value]) => value !== undefined && value !== false))
    : message;
}

/** Converts an effect to its trace form. Timer effects have none. */
function toEmittedEffects(effect: Effect): readonly EmittedEffect[] {
  switch (effect.kind) {
    case 'timer':
    case 'cancel':
      return [];
    case 'persist':
      return [{ kind: 'persist' }];
    case 'reply':
      return [{ kind: 'answer', request: null, reply: effect.reply, id: effect.request }];
    case 'send': {
      const { timeoutMs: _timeoutMs, ...emitted } = effect;
      return [emitted];
    }
    default:
      return [effect];
  }
}
