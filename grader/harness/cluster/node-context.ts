import { frozenCopy } from '../kernel/plain.ts';
import { isMessage, type Context, type Message, type Milliseconds, type NodeId, type RequestId } from '../node/node.ts';
import type { StateCopy } from '../trace/events.ts';
import { printable } from './guard.ts';
import type { Effect } from './hosted-node.ts';
import { stepObserver } from './step-observer.ts';
import type { Random } from '../kernel/random.ts';

/** The node operations that a context delegates to. */
interface NodeOperations {
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  readonly reachable: readonly NodeId[];
  readonly disk: StateCopy;
  readonly now: Milliseconds;
  readonly random: Random;
  addEffect(effect: Effect): void;
  nextId(): RequestId;
  reply(request: RequestId, response: unknown): void;
  openRpc(id: RequestId, to: NodeId, type: string, timeoutMs: Milliseconds): Promise<unknown>;
  persist(): Promise<void>;
  sleep(purpose: 'after' | 'soon' | 'work', afterMs?: Milliseconds): Promise<void>;
  runExclusive<T>(task: () => T | Promise<T>): Promise<T>;
}

/** The members of a context that are the same for all of a node's events. */
export type BoundOperations = Omit<Context, 'id' | 'peers' | 'request' | 'disk' | 'reply'>;

export function bindOperations(node: NodeOperations): BoundOperations {
  return {
    send: (to, message) => void sendRequest(node, to, message),
    rpc: (to, message, timeoutMs = 1000) => {
      const waitMs = toWholeMs(timeoutMs, 'ctx.rpc');
      const id = sendRequest(node, to, message, waitMs);
      return node.openRpc(id, to, message.type, waitMs);
    },
    persist: () => node.persist(),
    after: (ms) => {
      const whole = toWholeMs(ms, 'ctx.after');
      return node.sleep(whole === 0 ? 'soon' : 'after', whole);
    },
    work: () => node.sleep('work'),
    runExclusive: (task) => node.runExclusive(task),
    setTimer: (name, afterMs) =>
      node.addEffect({
        kind: 'timer',
        name: validateTimerName(name, 'ctx.setTimer'),
        afterMs: toWholeMs(afterMs, 'ctx.setTimer'),
      }),
    cancelTimer: (name) => node.addEffect({ kind: 'cancel', name: validateTimerName(name, 'ctx.cancelTimer') }),
    now: () => node.now,
    random: () => node.random.next() / 2 ** 32,
    apply: (index, entry, result) =>
      node.addEffect({ kind: 'apply', ...frozenCopy({ index, entry, result }, undefined, 'the applied entry') }),
    decide: (value) => node.addEffect({ kind: 'decide', value: frozenCopy(value, undefined, 'the decided value') }),
  };
}

/**
 * The context passed to node code. Each event gets its own, so that an async handler replies to the right request.
 * Members are own properties that don't use `this`, so code may destructure or spread a context, and protocols may
 * replace them.
 */
export class NodeContext implements Context {
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  readonly request: RequestId | undefined;
  declare readonly disk: StateCopy;
  reply: Context['reply'];
  send: Context['send'];
  rpc: Context['rpc'];
  persist: Context['persist'];
  after: Context['after'];
  work: Context['work'];
  runExclusive: Context['runExclusive'];
  setTimer: Context['setTimer'];
  cancelTimer: Context['cancelTimer'];
  now: Context['now'];
  random: Context['random'];
  apply: Context['apply'];
  decide: Context['decide'];
  readonly #node: NodeOperations;

  static readonly #diskProperty: PropertyDescriptor = {
    enumerable: true,
    get(this: NodeContext): StateCopy {
      return this.#node.disk;
    },
  };

  static {
    // All nodes share the getter, so code must not be able to attach data to it.
    Object.freeze(Reflect.get(NodeContext.#diskProperty, 'get'));
  }

  constructor(node: NodeOperations, operations: BoundOperations, request: RequestId | undefined) {
    this.id = node.id;
    this.peers = node.peers;
    this.request = request;
    this.#node = node;
    Object.defineProperty(this, 'disk', NodeContext.#diskProperty);
    this.reply = (response, id = request) => {
      // Request ids are integers, so any other value can't match a request.
      if (id !== undefined && Number.isSafeInteger(id)) node.reply(id, response);
      else stepObserver?.onLostReply?.();
    };
    // Assigning each member is several times faster than `Object.assign`.
    this.send = operations.send;
    this.rpc = operations.rpc;
    this.persist = operations.persist;
    this.after = operations.after;
    this.work = operations.work;
    this.runExclusive = operations.runExclusive;
    this.setTimer = operations.setTimer;
    this.cancelTimer = operations.cancelTimer;
    this.now = operations.now;
    this.random = operations.random;
    this.apply = operations.apply;
    this.decide = operations.decide;
  }
}

function sendRequest(node: NodeOperations, to: NodeId, message: Message, timeoutMs?: Milliseconds): RequestId {
  const call = timeoutMs === undefined ? 'ctx.send' : 'ctx.rpc';
  if (!node.reachable.includes(to))
    throw new RangeError(
      `${node.id} has no peer named ${printable(to)}; its peers are ${node.peers.join(', ')} (in ${call})`,
    );
  const copy = frozenCopy(message, undefined, 'the message');
  if (!isMessage(copy))
    throw new TypeError(
      `A message must be an object with a \`type\` field, but got ${printable(message)} (in ${call})`,
    );
  const id = node.nextId();
  node.addEffect(
    timeoutMs === undefined
      ? { kind: 'send', to, message: copy, id }
      : { kind: 'send', to, message: copy, id, timeoutMs },
  );
  return id;
}

/** Truncates a duration to non-negative whole milliseconds. Throws on NaN. */
function toWholeMs(timeMs: Milliseconds, call: string): Milliseconds {
  const whole = Math.trunc(timeMs);
  if (Number.isNaN(whole)) throw new RangeError(`${call} needs a number of milliseconds, but got ${printable(timeMs)}`);
  return Math.max(0, whole);
}

function validateTimerName(name: string, call: string): string {
  if (typeof name !== 'string') throw new TypeError(`${call} needs the timer's name, but got ${printable(name)}`);
  return name;
}
