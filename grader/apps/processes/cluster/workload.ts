import { randomFor, type Random } from '../../../harness/kernel/random.ts';
import type { KvOperation } from '../../../harness/node/kv.ts';
import type { History } from './history.ts';
import type { ProcessCluster } from './process-cluster.ts';

/** A key is retired after this many operations, because checking time grows much faster than its history. */
const OPERATIONS_PER_KEY = 120;
const VALUE_COUNT = 5;

/**
 * A client's role, as in Maelstrom's linearizable key-value workload (lin-kv). A `write` client issues twice as many
 * compare-and-set (cas) operations as writes.
 */
export type OperationKind = 'read' | 'write' | 'any';

/** Generates operations over few keys and values, so that they conflict often. */
export class Workload {
  readonly #random: Random;
  /** The active keys and their use counts. A retired key is replaced by an unused one. */
  readonly #keys: { name: number; uses: number }[];
  #nextKey: number;

  constructor(seed: number, keys: number) {
    this.#random = randomFor(seed, 'workload');
    this.#keys = Array.from({ length: keys }, (_, name) => ({ name, uses: 0 }));
    this.#nextKey = keys;
  }

  /** All keys so far, including the retired ones. */
  get allKeys(): readonly string[] {
    return Array.from({ length: this.#nextKey }, (_, name) => String(name));
  }

  /** Returns the next operation. Its `key` is the JSON text of the key sent over the wire. */
  next(kind: OperationKind): KvOperation {
    const random = this.#random;
    const slot = random.pick(this.#keys);
    if (slot.uses++ === OPERATIONS_PER_KEY) Object.assign(slot, { name: this.#nextKey++, uses: 1 });
    const key = String(slot.name);
    const value = (): number => random.between(0, VALUE_COUNT - 1);
    if (kind === 'read' || (kind === 'any' && random.chance(0.5))) return { type: 'read', key };
    return random.between(0, 2) === 0
      ? { type: 'write', key, value: value() }
      : { type: 'cas', key, from: value(), to: value() };
  }
}

/** The minimum wait before the next operation after finding a node down. */
const NODE_DOWN_PAUSE_MS = 50;

export interface ClientOptions {
  readonly cluster: ProcessCluster;
  readonly history: History;
  /** Allocates an unused client name. */
  readonly newName: () => string;
  readonly nextOperation: () => KvOperation;
  /**
   * Picks the node to switch to after an unsuccessful operation. If absent, the client stays with its node, as in
   * Maelstrom.
   */
  readonly otherNode?: () => string;
  /** The interval between the starts of two operations. */
  readonly nextGapMs: () => number;
  readonly onReply: (node: string, isOk: boolean) => void;
}

/**
 * A client that runs one operation at a time against one node. As in Jepsen, it takes a new name after an unknown
 * outcome, because the old operation may still be in progress.
 */
export class Client {
  #node: string;
  readonly #options: ClientOptions;
  #name: string;
  #lastMsgId = 0;
  #wake: (() => void) | undefined;
  #isStopped = false;

  constructor(node: string, options: ClientOptions) {
    this.#node = node;
    this.#options = options;
    this.#name = options.newName();
  }

  /** Runs operations until `end` is called. */
  async run(): Promise<void> {
    const { nextOperation, nextGapMs } = this.#options;
    while (!this.#isStopped) {
      const startedAt = performance.now();
      const wasSent = await this.#perform(nextOperation());
      const remainingMs = startedAt + nextGapMs() - performance.now();
      await this.#sleep(wasSent ? Math.max(0, remainingMs) : Math.max(NODE_DOWN_PAUSE_MS, remainingMs));
    }
  }

  /** Cuts short the wait before the next operation. */
  wake(): void {
    this.#wake?.();
  }

  /** Stops after the current operation finishes. */
  end(): void {
    this.#isStopped = true;
    this.wake();
  }

  /** Returns whether the operation was sent. */
  async #perform(operation: KvOperation): Promise<boolean> {
    const { cluster, history, newName, onReply, otherNode } = this.#options;
    const invoked = history.invoke(this.#name, this.#node, operation);
    const header = { client: this.#name, node: this.#node, msgId: ++this.#lastMsgId };
    const { delivery, outcome } = await cluster.attempt(header, operation);
    if (delivery === 'answered') onReply(this.#node, outcome.type === 'ok');
    history.end(invoked, outcome);
    if (outcome.type === 'info' || delivery === 'unanswered') this.#name = newName();
    if (outcome.type !== 'ok' && otherNode) this.#node = otherNode();
    return delivery !== 'not-sent';
  }

  async #sleep(ms: number): Promise<void> {
    if (this.#isStopped) return;
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, ms);
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }
}
