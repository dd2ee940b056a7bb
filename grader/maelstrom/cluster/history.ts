import { createWriteStream, type WriteStream } from 'node:fs';
import { finished } from 'node:stream/promises';
import type { TimedOperation } from '../../harness/checkers/linearizability/index.ts';
import { errorCodes, isDefinite, type KvOperation } from '../../harness/node/kv.ts';
import type { Plain } from '../../harness/node/plain.ts';
import { replyFields } from '../lin-kv.ts';
import type { Body } from '../wire.ts';

/** An operation's outcome as its client saw it, in Jepsen's terms. */
export type Outcome =
  /** The operation took effect and returned this result. */
  | { readonly type: 'ok'; readonly result: Plain }
  /** The operation had no effect and never will. Includes unanswered reads. */
  | { readonly type: 'fail'; readonly why: string }
  /** Unknown: the operation may have taken effect, may do so later, or may never. */
  | { readonly type: 'info'; readonly why: string };

/** Error codes that reveal the store's state, and so count as results. */
const resultCodes: Readonly<Record<KvOperation['type'], readonly unknown[]>> = {
  read: [errorCodes['key-does-not-exist'].code],
  write: [],
  cas: [errorCodes['key-does-not-exist'].code, errorCodes['precondition-failed'].code],
};

/**
 * Classifies a reply, or a timeout (null), like Maelstrom's lin-kv client, with one difference. Maelstrom discards
 * reads and compare-and-set (cas) operations that end in error 20 (missing key) or 22 (failed precondition), so a store
 * could lose all its data unnoticed. Here those errors are checked as results.
 */
export function outcomeOf(operation: KvOperation, reply: Body | null): Outcome {
  // A read has no effect, so an unknown outcome can safely count as a failure.
  const unknown = (why: string): Outcome => ({ type: operation.type === 'read' ? 'fail' : 'info', why });
  if (reply === null) return unknown('the request timed out');
  if (reply.type === `${operation.type}_ok`) {
    return {
      type: 'ok',
      result: operation.type === 'read' ? { type: reply.type, value: reply['value'] as Plain } : { type: reply.type },
    };
  }
  const code = reply['code'];
  if (resultCodes[operation.type].includes(code))
    return { type: 'ok', result: { type: 'error', code: code as number } };
  const why = `error ${String(code)}${typeof reply['text'] === 'string' ? `: ${reply['text']}` : ''}`;
  return isDefinite(code) ? { type: 'fail', why } : unknown(why);
}

/** Describes how a reply violates Maelstrom's schemas, or returns null if it is valid. */
export function replyProblem({ type }: KvOperation, reply: Body): string | null {
  if (reply.type === 'error')
    return Number.isInteger(reply['code']) ? null : 'an error needs a whole number as its `code`';
  if (reply.type !== `${type}_ok`) return `a ${type} is answered by \`${type}_ok\` or \`error\``;
  const allowed = ['type', 'msg_id', 'in_reply_to', ...(replyFields[reply.type] ?? [])];
  const unexpected = Object.keys(reply).find((field) => !allowed.includes(field));
  if (unexpected !== undefined) return `a \`${reply.type}\` has no field \`${unexpected}\``;
  return type === 'read' && reply['value'] === undefined ? 'a `read_ok` needs a `value`' : null;
}

/** Limit on the distinct failure reasons that are counted. */
const REASONS_MAX = 100;

export interface Counts {
  readonly ok: number;
  readonly fail: number;
  readonly info: number;
}

export interface PendingOperation {
  readonly id: number;
  readonly client: string;
  readonly node: string;
  readonly operation: KvOperation;
  /** The invocation's sequence number in the history. `invokedMs` is its time. */
  readonly invokedAt: number;
  readonly invokedMs: number;
}

/**
 * Records client operations, in memory and as a JSON Lines file. One process observes all invocations and completions,
 * so their sequence numbers give the real-time order.
 */
export class History {
  readonly #file: WriteStream;
  readonly #now: () => number;
  readonly #operations: TimedOperation[] = [];
  readonly #pending = new Set<PendingOperation>();
  readonly #counts = { ok: 0, fail: 0, info: 0 };
  /** The number of failures for each reason. */
  readonly #reasons = new Map<string, number>();
  #eventCount = 0;
  #lastId = 0;

  /** `now` returns milliseconds since the start of the run, and is used for display only. */
  constructor(file: string, now: () => number) {
    this.#file = createWriteStream(file);
    this.#file.on('error', () => undefined);
    this.#now = now;
  }

  get counts(): Counts {
    return { ...this.#counts };
  }

  /** The most frequent failure reason, or undefined if nothing failed. */
  get commonReason(): { readonly why: string; readonly count: number } | undefined {
    const [mostFrequent] = [...this.#reasons].sort(([, a], [, b]) => b - a);
    return mostFrequent && { why: mostFrequent[0], count: mostFrequent[1] };
  }

  get invocations(): number {
    return this.#lastId;
  }

  invoke(client: string, node: string, operation: KvOperation): PendingOperation {
    const invoked = {
      id: ++this.#lastId,
      client,
      node,
      operation,
      invokedAt: this.#write('invoke', client, node, operation),
      invokedMs: this.#now(),
    };
    this.#pending.add(invoked);
    return invoked;
  }

  end(invoked: PendingOperation, outcome: Outcome): void {
    const { id, client, node, operation: call, invokedAt, invokedMs } = invoked;
    this.#pending.delete(invoked);
    this.#counts[outcome.type]++;
    if (outcome.type === 'fail' && (this.#reasons.has(outcome.why) || this.#reasons.size < REASONS_MAX))
      this.#reasons.set(outcome.why, (this.#reasons.get(outcome.why) ?? 0) + 1);
    const details = outcome.type === 'ok' ? { result: outcome.result } : { why: outcome.why };
    const at = this.#write(outcome.type, client, node, call, details);
    if (outcome.type === 'fail') return;
    const end = outcome.type === 'ok' && { returnedAt: at, returnedMs: this.#now(), result: outcome.result };
    this.#operations.push({ id, client: `${client} at ${node}`, call, invokedAt, invokedMs, ...end });
  }

  /** Writes a note, such as a fault, to the history file. */
  note(text: string): void {
    this.#file.write(`${JSON.stringify({ index: this.#eventCount++, ms: this.#now(), note: text })}\n`);
  }

  /**
   * Returns the operations that did or may have taken effect. Call it after the run: it ends pending operations as
   * timed out.
   */
  operations(): readonly TimedOperation[] {
    for (const invoked of this.#pending) this.end(invoked, outcomeOf(invoked.operation, null));
    return this.#operations;
  }

  async close(): Promise<void> {
    this.#file.end();
    await finished(this.#file).catch(() => undefined);
  }

  #write(type: string, client: string, node: string, operation: KvOperation, details: object = {}): number {
    const index = this.#eventCount++;
    this.#file.write(`${JSON.stringify({ index, ms: this.#now(), client, node, type, operation, ...details })}\n`);
    return index;
  }
}
