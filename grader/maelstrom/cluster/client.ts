import type { KvOperation } from '../../harness/node/kv.ts';
import type { Body, Envelope } from '../wire.ts';
import { outcomeOf, replyProblem, type History } from './history.ts';

/** The minimum wait before the next operation after finding a node down. */
const NODE_DOWN_PAUSE_MS = 50;

export interface ClientOptions {
  readonly history: History;
  /** Allocates an unused client name. */
  readonly newName: (client: Client) => string;
  /** Returns false if the message definitely won't arrive. */
  readonly send: (envelope: Envelope) => boolean;
  readonly nextOperation: () => KvOperation;
  readonly timeoutMs: number;
  /**
   * Picks the node to switch to after an unsuccessful operation. If absent, the client stays with its node, as in
   * Maelstrom.
   */
  readonly otherNode?: () => string;
  /** The interval between the starts of two operations. */
  readonly nextGapMs: () => number;
  readonly onReply: (node: string, isOk: boolean) => void;
  /** Called for a reply that violates Maelstrom's schemas. */
  readonly onInvalidReply: (node: string, problem: string, reply: Body) => void;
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
  // `complete` gets null if no reply will come.
  #pendingRequest: { readonly msgId: number; readonly complete: (reply: Body | null) => void } | undefined;
  #wake: (() => void) | undefined;
  #isStopped = false;

  constructor(node: string, options: ClientOptions) {
    this.#node = node;
    this.#options = options;
    this.#name = options.newName(this);
  }

  /** Runs operations until `end` or `abandon` is called. */
  async run(): Promise<void> {
    const { nextOperation, nextGapMs } = this.#options;
    while (!this.#isStopped) {
      const startedAt = performance.now();
      const wasSent = await this.#perform(nextOperation());
      const remainingMs = startedAt + nextGapMs() - performance.now();
      await this.#sleep(wasSent ? Math.max(0, remainingMs) : Math.max(NODE_DOWN_PAUSE_MS, remainingMs));
    }
  }

  /** Handles a reply. Late replies to earlier requests are ignored. */
  receive(reply: Body): void {
    if (this.#pendingRequest?.msgId === reply.in_reply_to) this.#pendingRequest?.complete(reply);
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

  /** Stops without waiting for the current operation's reply. */
  abandon(): void {
    this.end();
    this.#pendingRequest?.complete(null);
  }

  async #perform(operation: KvOperation): Promise<boolean> {
    const { history, send, newName, onReply, onInvalidReply, otherNode } = this.#options;
    const invoked = history.invoke(this.#name, this.#node, operation);
    const msgId = ++this.#lastMsgId;
    const { key, ...rest } = operation;
    if (
      !send({ src: this.#name, dest: this.#node, body: { ...rest, key: JSON.parse(key) as unknown, msg_id: msgId } })
    ) {
      history.end(invoked, { type: 'fail', why: 'the node is down' });
      if (otherNode) this.#node = otherNode();
      return false;
    }
    const reply = await this.#awaitReply(msgId);
    const problem = reply && replyProblem(operation, reply);
    if (reply && problem !== null) onInvalidReply(this.#node, problem, reply);
    const outcome = outcomeOf(operation, problem === null ? reply : null);
    if (reply) onReply(this.#node, outcome.type === 'ok');
    history.end(invoked, outcome);
    // `info` is Jepsen's term for an unknown outcome. Message ids keep increasing under the new name, so a late reply
    // can't match a new request.
    if (outcome.type === 'info' || reply === null) this.#name = newName(this);
    if (outcome.type !== 'ok' && otherNode) this.#node = otherNode();
    return true;
  }

  #awaitReply(msgId: number): Promise<Body | null> {
    return new Promise((resolve) => {
      const finish = (reply: Body | null): void => {
        clearTimeout(timeout);
        this.#pendingRequest = undefined;
        resolve(reply);
      };
      const timeout = setTimeout(finish, this.#options.timeoutMs, null);
      this.#pendingRequest = { msgId, complete: finish };
    });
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
