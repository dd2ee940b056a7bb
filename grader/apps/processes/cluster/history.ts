import { appendFileSync, closeSync, fsyncSync, openSync } from 'node:fs';
import {
  checkLinearizable,
  explainHistory,
  registerSpecification,
  type Explanation,
  type TimedOperation,
  type Verdict,
} from '../../../harness/checkers/linearizability/index.ts';
import { isRecord } from '../../../harness/kernel/plain.ts';
import type { KvOperation } from '../../../harness/node/kv.ts';
import { messageOf } from '../../../base/text/message-of.ts';
import { tryParseJson } from '../../../base/try-parse-json.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { outcomeOf, type Outcome } from './outcome.ts';

export const HISTORY_FILE = 'history.jsonl';
/** Limit on the distinct failure reasons that are counted. */
const REASONS_MAX = 100;

export interface Counts {
  readonly ok: number;
  readonly fail: number;
  readonly info: number;
}

export interface Invocation {
  readonly client: string;
  readonly node: string;
  readonly operation: KvOperation;
}

type EventContent = { readonly note: string } | (Invocation & (Outcome | { readonly type: 'invoke' }));

/** A line of the history file. */
export type HistoryEvent = { readonly index: number; readonly ms: number } & EventContent;

export function isHistoryEvent(value: unknown): value is HistoryEvent {
  if (!isRecord(value) || typeof value['index'] !== 'number' || typeof value['ms'] !== 'number') return false;
  const { note, operation } = value;
  if (typeof note === 'string') return true;
  return (
    isRecord(operation) && ['read', 'write', 'cas'].includes(String(operation['type'])) && isJsonText(operation['key'])
  );
}

function isJsonText(value: unknown): boolean {
  return typeof value === 'string' && tryParseJson(value) !== undefined;
}

export interface HistoryFileOptions {
  /** The events that the file already has. */
  readonly earlier?: readonly HistoryEvent[];
  /** Syncs each event, and throws if it can't be written. Otherwise the file is only a log. */
  readonly isDurable?: boolean;
  /** A clock in milliseconds, for display only. */
  readonly now?: () => number;
}

/**
 * Records client operations, in memory and as a JSON Lines file. One process observes all invocations and completions,
 * so their sequence numbers give the real-time order. A client has one operation at a time.
 */
export class History {
  /** The time since the start of the history, without the pauses between sessions. */
  readonly elapsedMs: () => number;
  hasFailedWrite = false;
  readonly #file: { readonly path: string; readonly descriptor: number; readonly isDurable: boolean };
  readonly #operations: TimedOperation[] = [];
  /** The operations in progress, by client. */
  readonly #pending = new Map<string, HistoryEvent & Invocation & { readonly id: number }>();
  readonly #counts = { ok: 0, fail: 0, info: 0 };
  /** The number of failures for each reason. */
  readonly #reasons = new Map<string, number>();
  #nextIndex = 0;
  #lastId = 0;

  constructor(
    path: string,
    { earlier = [], isDurable = false, now = () => performance.now() }: HistoryFileOptions = {},
  ) {
    this.#file = { path, descriptor: openSync(path, 'a'), isDurable };
    const startedAt = now() - (earlier.at(-1)?.ms ?? 0);
    this.elapsedMs = () => Math.round(now() - startedAt);
    for (const event of earlier) this.#apply(event);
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

  invoke(client: string, node: string, operation: KvOperation): Invocation {
    this.#record({ client, node, type: 'invoke', operation });
    return { client, node, operation };
  }

  end({ client, node, operation }: Invocation, outcome: Outcome): void {
    const { type, ...details } = outcome;
    this.#record({ client, node, type, operation, ...details } as EventContent);
  }

  /** Writes a note, such as a fault, to the history file. */
  note(text: string, details: object = {}): void {
    this.#record({ note: text, ...details });
  }

  /** Ends the pending operations as timed out, and returns all that did or may have taken effect. */
  operations(): readonly TimedOperation[] {
    for (const invoked of this.#pending.values()) this.end(invoked, outcomeOf(invoked.operation, null));
    return [...this.#operations];
  }

  close(): void {
    closeSync(this.#file.descriptor);
  }

  #record(content: EventContent): void {
    const event = { index: this.#nextIndex, ms: this.elapsedMs(), ...content };
    const { path, descriptor, isDurable } = this.#file;
    try {
      appendFileSync(descriptor, `${JSON.stringify(event)}\n`);
      if (isDurable) fsyncSync(descriptor);
    } catch (error) {
      this.hasFailedWrite = true;
      if (isDurable)
        throw new UsageError(`${path} can't be written: ${messageOf(error)}. Free some space, and start again.`);
    }
    this.#apply(event);
  }

  #apply(event: HistoryEvent): void {
    this.#nextIndex = event.index + 1;
    if ('note' in event) return;
    const { client, node, operation: call } = event;
    if (event.type === 'invoke') return void this.#pending.set(client, { ...event, id: ++this.#lastId });
    const invoked = this.#pending.get(client);
    if (!invoked) return;
    this.#pending.delete(client);
    this.#counts[event.type]++;
    if (event.type === 'fail') {
      if (this.#reasons.has(event.why) || this.#reasons.size < REASONS_MAX)
        this.#reasons.set(event.why, (this.#reasons.get(event.why) ?? 0) + 1);
      return;
    }
    const { id, index: invokedAt, ms: invokedMs } = invoked;
    const end = event.type === 'ok' && { returnedAt: event.index, returnedMs: event.ms, result: event.result };
    this.#operations.push({ id, client: `${client} at ${node}`, call, invokedAt, invokedMs, ...end });
  }
}

export interface CheckedHistory {
  readonly history: Verdict;
  /** Set if the history is not linearizable. */
  readonly explanation?: Explanation;
}

export async function checkHistory(operations: readonly TimedOperation[]): Promise<CheckedHistory> {
  const history = checkLinearizable(operations, registerSpecification);
  const explanation = history.verdict === 'violated' ? await explainHistory(operations) : undefined;
  return { history, ...(explanation && { explanation }) };
}
