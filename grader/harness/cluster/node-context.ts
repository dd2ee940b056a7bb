import { frozenCopy } from '../kernel/plain.ts';
import type { Context, Message, Milliseconds, NodeId, RequestId } from '../node/node.ts';
import type { StateCopy } from '../trace/events.ts';
import { printable } from './guard.ts';
import type { Effect } from './hosted-node.ts';
import type { Random } from '../kernel/random.ts';

/** The node operations that a context delegates to. */
interface NodeOperations {
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  readonly reachable: readonly NodeId[];
  readonly disk: StateCopy;
  readonly now: Milliseconds;
  readonly random: Random;
  add(effect: Effect): void;
  nextId(): RequestId;
  reply(request: RequestId, response: unknown): void;
  openRpc(id: RequestId, to: NodeId, type: string, timeoutMs: Milliseconds): Promise<unknown>;
  persist(): Promise<void>;
  sleep(purpose: 'after' | 'soon' | 'work', afterMs?: Milliseconds): Promise<void>;
  runExclusive<T>(task: () => T | Promise<T>): Promise<T>;
}

/** The context passed to node code. Each event gets its own, so that an async handler replies to the right request. */
export class NodeContext implements Context {
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  readonly request: RequestId | undefined;
  // `apply` and `reply` are instance properties because protocols override them, and hardened JavaScript forbids
  // assigning over a frozen inherited method.
  apply: Context['apply'] = (index, entry, result) => {
    this.#node.add({ kind: 'apply', ...frozenCopy({ index, entry, result }, undefined, 'the applied entry') });
  };
  reply: Context['reply'] = (response, request = this.request) => {
    // Request ids are integers, so any other value can't match a request.
    if (request !== undefined && Number.isSafeInteger(request)) this.#node.reply(request, response);
  };
  readonly #node: NodeOperations;

  constructor(node: NodeOperations, request: RequestId | undefined) {
    this.id = node.id;
    this.peers = node.peers;
    this.request = request;
    this.#node = node;
  }

  get disk(): StateCopy {
    return this.#node.disk;
  }

  send(to: NodeId, message: Message): void {
    this.#request(to, message);
  }

  rpc(to: NodeId, message: Message, timeoutMs: Milliseconds = 1000): Promise<unknown> {
    const waitMs = toWholeMs(timeoutMs, 'ctx.rpc');
    const id = this.#request(to, message, waitMs);
    return this.#node.openRpc(id, to, message.type, waitMs);
  }

  persist(): Promise<void> {
    return this.#node.persist();
  }

  after(ms: Milliseconds): Promise<void> {
    const whole = toWholeMs(ms, 'ctx.after');
    return this.#node.sleep(whole === 0 ? 'soon' : 'after', whole);
  }

  /** Waits for the simulated time that the state machine takes to execute one command. */
  work(): Promise<void> {
    return this.#node.sleep('work');
  }

  runExclusive<T>(task: () => T | Promise<T>): Promise<T> {
    return this.#node.runExclusive(task);
  }

  setTimer(name: string, afterMs: Milliseconds): void {
    this.#node.add({
      kind: 'timer',
      name: validateTimerName(name, 'ctx.setTimer'),
      afterMs: toWholeMs(afterMs, 'ctx.setTimer'),
    });
  }

  cancelTimer(name: string): void {
    this.#node.add({ kind: 'cancel', name: validateTimerName(name, 'ctx.cancelTimer') });
  }

  now(): Milliseconds {
    return this.#node.now;
  }

  random(): number {
    return this.#node.random.next() / 2 ** 32;
  }

  decide(value: unknown): void {
    this.#node.add({ kind: 'decide', value: frozenCopy(value, undefined, 'the decided value') });
  }

  #request(to: NodeId, message: Message, timeoutMs?: Milliseconds): RequestId {
    const { id: self, peers } = this;
    if (!this.#node.reachable.includes(to))
      throw new RangeError(`${self} has no peer named ${printable(to)}; its peers are ${peers.join(', ')}`);
    if (!isMessage(message))
      throw new TypeError(`A message is an object with its kind in \`type\`; got ${printable(message)}`);
    const id = this.#node.nextId();
    const copy = frozenCopy(message, undefined, 'the message');
    this.#node.add({ kind: 'send', to, message: copy, id, ...(timeoutMs !== undefined && { timeoutMs }) });
    return id;
  }
}

/** Truncates a duration to non-negative whole milliseconds. Throws on NaN. */
function toWholeMs(timeMs: Milliseconds, call: string): Milliseconds {
  const whole = Math.trunc(timeMs);
  if (Number.isNaN(whole)) throw new RangeError(`${call} needs a number of milliseconds, and got ${printable(timeMs)}`);
  return Math.max(0, whole);
}

function validateTimerName(name: string, call: string): string {
  if (typeof name !== 'string') throw new TypeError(`${call} needs the timer's name, and got ${printable(name)}`);
  return name;
}

function isMessage(value: unknown): value is Message {
  return typeof value === 'object' && value !== null && typeof (value as { type?: unknown }).type === 'string';
}
