import type { Fault } from '../cluster/fault.ts';
import { isSleep, type Effect, type HostedNode, type StepInput } from '../cluster/hosted-node.ts';
import { isEqual, isRecord } from '../kernel/plain.ts';
import type { Milliseconds } from '../node/node.ts';
import type { EmittedEffect, StateCopy } from '../trace/events.ts';

/**
 * One call in a row (test case) of a table-driven test. `call` names an exported function, which is called as
 * `handler(state, with, context, parts)`; `parts` holds the node's task modules. A name such as
 * `parts.machine.applyCommitted` calls one of those, to advance the state between two calls.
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
  /** The server's clock during the call. Defaults to 0. If set, background sleeps wait for the row's clock. */
  readonly atMs?: Milliseconds;
  /** Allows the call to stay pending, for example until a later call delivers the reply to its RPC. */
  readonly mayWait?: true;
  /**
   * How many timers, including `ctx.work()` completions, fire during this call. The rest fire after the next call
   * starts. Defaults to all.
   */
  readonly timers?: number;
  /** Catches an error thrown by the function and turns it into the result `'refused'`. */
  readonly refused?: true;
  /**
   * Mutates the objects nested in the result, to detect aliasing of the state. Expectations see the unmodified result.
   */
  readonly spoiled?: true;
  /** Raises the limit on loop iterations, for an input that a correct solution may take millions of steps to scan. */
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
  /** Whether the clock had to advance for the call to finish. */
  readonly hasSlept?: boolean;
}

type FollowUpEvent = Pick<StepInput, 'event' | 'settle' | 'disk'>;

/** Limit on follow-up steps per call, so that a polling loop or periodic timer doesn't run forever. */
const STEPS_MAX = 200;

/** How long work that a call has deferred may take after the call's `atMs`. */
const DEFERRED_WORK_MS = 20;

/** Drives a single node without a cluster. Handlers are called one at a time, and every write completes immediately. */
export class NodeFixture {
  readonly #node: HostedNode;
  #disk: StateCopy;
  #state: StateCopy;
  #requests = 0;
  readonly #pendingRpcs = new Set<Extract<Effect, { kind: 'send' }>>();
  /** Timers postponed to the next call because of `STEPS_MAX` or `Call.timers`. */
  #deferredTimers: Effect[] = [];

  /** Sleeps that wait for the row's clock, earliest first. */
  readonly #sleeps: { readonly name: string; readonly dueMs: Milliseconds }[] = [];
  #now: Milliseconds = 0;
  #lastAtMs: Milliseconds = 0;

  constructor(node: HostedNode) {
    this.#node = node;
    this.#disk = node.durable;
    // `born` is the initial state.
    this.#state = node.born;
  }

  async perform(message: Call): Promise<FixtureOutcome> {
    const request = ++this.#requests;
    const { atMs = 0, hasLargeInput = false } = message;
    const followsRowClock = message.atMs !== undefined && message.timers === undefined && !message.mayWait;
    // A clock that goes back belongs to another server, which has none of this one's sleeps.
    if (atMs < this.#lastAtMs) this.#sleeps.length = 0;
    this.#now = atMs < this.#lastAtMs ? atMs : Math.max(this.#now, atMs);
    this.#lastAtMs = atMs;
    let last = await this.#node.step({
      event: { kind: 'client', message },
      now: this.#now,
      hasLargeInput,
      disk: this.#disk,
      request,
    });
    const effects: EmittedEffect[] = [];
    const output: string[] = [...last.output];
    const queue: Effect[] = [...this.#deferredTimers.splice(0), ...last.effects];
    const deliver = async (due: FollowUpEvent): Promise<void> => {
      last = await this.#node.step({ now: this.#now, hasLargeInput, ...due });
      output.push(...last.output);
      queue.push(...last.effects);
    };
    const rpcReply = this.#takeRpcReply(message);
    // A solution that awaits `ctx.rpc` may leave its reply handler empty. If the handler did nothing, resolve the RPC
    // instead.
    const resolvesRpc =
      rpcReply !== undefined &&
      !last.fault &&
      last.effects.length === 0 &&
      isEqual(last.after, { ...this.#state, ...message.sets });
    if (resolvesRpc) await deliver(rpcReply);
    let result: unknown;
    let steps = 0;
    let timers = message.timers ?? Infinity;
    let hasSlept = false;
    while (!last.fault) {
      const effect = queue.shift();
      if (effect === undefined) {
        const [sleep] = this.#sleeps;
        if (!sleep || ++steps > STEPS_MAX) break;
        if (sleep.dueMs > this.#now) {
          const isDeferredWork = sleep.dueMs <= atMs + DEFERRED_WORK_MS;
          if (last.pending !== 'handler' && !isDeferredWork) break;
          hasSlept ||= last.pending === 'handler';
          this.#now = sleep.dueMs;
        }
        this.#sleeps.shift();
        await deliver({ event: { kind: 'timer', name: sleep.name }, disk: this.#disk });
        continue;
      }
      if (followsRowClock && effect.kind === 'timer' && isSleep(effect.name) && effect.afterMs) {
        this.#sleeps.push({ name: effect.name, dueMs: this.#now + effect.afterMs });
        this.#sleeps.sort((a, b) => a.dueMs - b.dueMs);
        continue;
      }
      // When this call resolves an RPC, its result is that of the earlier call that awaited the RPC.
      if (effect.kind === 'reply' && (effect.request === request || resolvesRpc)) result = effect.reply;
      if (effect.kind === 'send' && effect.timeoutMs !== undefined) this.#pendingRpcs.add(effect);
      effects.push(...toEmittedEffects(effect));
      const due = this.#eventTriggeredBy(effect, queue);
      if (!due) continue;
      if (++steps > STEPS_MAX || (effect.kind === 'timer' && timers-- <= 0)) {
        if (effect.kind === 'timer') this.#deferredTimers.push(effect);
        continue;
      }
      await deliver(due);
    }
    this.#state = last.after;
    return {
      result,
      state: last.after,
      effects,
      output,
      isPending: last.pending === 'handler',
      hasSlept,
      ...(last.fault && { fault: last.fault }),
    };
  }

  /** If the call carries the reply to a pending RPC, removes that RPC and returns the event that resolves it. */
  #takeRpcReply({ with: answer }: Call): FollowUpEvent | undefined {
    if (!isRecord(answer)) return undefined;
    const { from, request, reply } = answer;
    const rpc = [...this.#pendingRpcs].find(
      ({ to, message }) => to === from && isEqual(withoutUnsetFlags(message), withoutUnsetFlags(request)),
    );
    if (!rpc) return undefined;
    this.#pendingRpcs.delete(rpc);
    return {
      event: { kind: 'reply', from: rpc.to, request: rpc.message, reply },
      settle: { kind: 'reply', id: rpc.id, reply },
      disk: this.#disk,
    };
  }

  /**
   * Returns the event that an effect triggers. Writes and sleeps complete immediately; a timer fires unless a later
   * effect resets or cancels it.
   */
  #eventTriggeredBy(effect: Effect, later: readonly Effect[]): FollowUpEvent | undefined {
    if (effect.kind === 'timer') {
      const isSuperseded =
        !isSleep(effect.name) &&
        later.some((other) => (other.kind === 'timer' || other.kind === 'cancel') && other.name === effect.name);
      return isSuperseded ? undefined : { event: { kind: 'timer', name: effect.name }, disk: this.#disk };
    }
    if (effect.kind !== 'persist') return undefined;
    this.#disk = effect.contents;
    return { event: { kind: 'durable' }, settle: { kind: 'written' }, disk: this.#disk };
  }
}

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
