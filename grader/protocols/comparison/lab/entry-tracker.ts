import { canonicalText } from '../../../harness/kernel/plain.ts';
import type { RunSpec } from '../lab.ts';
import type { TraceEvent } from '../../../harness/trace/events.ts';
import { emissionOf } from '../../../harness/trace/typed-events.ts';
import { requestFor, isOkReply } from './stacks.ts';

/** Generates the client requests of one simulated run, one per log entry, and tracks their outcomes. */
export class EntryTracker {
  readonly #spec: RunSpec;
  /** Entry numbers, keyed by the request's canonical text. */
  readonly #numbers = new Map<string, number>();
  readonly #committed = new Set<number>();
  readonly #rejected = new Set<number>();
  /** Number of the first entry submitted after the leader's crash. */
  #firstAfterCrash = Infinity;

  constructor(spec: RunSpec) {
    this.#spec = spec;
  }

  /** Creates the next request. Each uses a new client id, so requests are independent. */
  nextRequest(): unknown {
    const number = this.#numbers.size + 1;
    const { batch } = this.#spec.tuning;
    const value = Array.from({ length: batch }, (_, i) => `command ${(number - 1) * batch + i + 1}`);
    const request = requestFor({ op: 'put', key: 'x', value, clientId: `client-${number}`, seq: 1 });
    this.#numbers.set(canonicalText(request), number);
    return request;
  }

  /** Returns a request's entry number, or undefined if `nextRequest` didn't create the request. */
  numberOf(request: unknown): number | undefined {
    return this.#numbers.get(canonicalText(request));
  }

  /** Records crashes and client replies. Call it for every trace event. */
  onEvent(event: TraceEvent): void {
    if (event.kind === 'crash') this.#firstAfterCrash = this.#numbers.size + 1;
    const effect = emissionOf(event)?.effect;
    if (effect?.kind !== 'answer') return;
    const number = this.numberOf(effect.request);
    if (number !== undefined) (isOkReply(effect.reply) ? this.#committed : this.#rejected).add(number);
  }

  get areAllAnswered(): boolean {
    return this.#committed.size + this.#rejected.size >= this.#numbers.size;
  }

  get hasCommit(): boolean {
    return this.#committed.size > 0;
  }

  /** Whether an entry submitted after the crash has been committed. */
  get hasCommitAfterCrash(): boolean {
    return [...this.#committed].some((number) => number >= this.#firstAfterCrash);
  }
}
