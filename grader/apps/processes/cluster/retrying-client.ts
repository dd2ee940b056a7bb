import { setTimeout as sleep } from 'node:timers/promises';
import type { KvOperation } from '../../../harness/node/kv.ts';
import type { History } from './history.ts';
import type { Outcome } from './outcome.ts';
import type { Attempt, ProcessCluster } from './process-cluster.ts';

const RETRY_PAUSE_MS = 20;

export interface RetryingClientOptions {
  readonly cluster: Pick<ProcessCluster, 'attempt' | 'hasEnded' | 'failures'>;
  readonly history: History;
  readonly name: string;
  /** Whether the store executes a repeated request only once (Raft §8). If not, a write in doubt is not repeated. */
  readonly hasSessions: boolean;
}

export interface RetriedOperation {
  readonly outcome: Outcome;
  readonly attempts: readonly Attempt[];
}

/** Tries one node after another until one completes the operation. The history records it as one operation. */
export class RetryingClient {
  /** The node that last completed an operation. It is tried first. */
  lastNode: string | undefined;
  readonly #options: RetryingClientOptions;
  #lastMsgId = 0;

  constructor(options: RetryingClientOptions) {
    this.#options = options;
  }

  async perform(operation: KvOperation, nodes: readonly string[], withinMs: number): Promise<RetriedOperation> {
    const { cluster, history, name: client, hasSessions } = this.#options;
    const first = Math.max(0, nodes.indexOf(this.lastNode ?? ''));
    const invoked = history.invoke(client, nodes[first] ?? '', operation);
    const deadline = performance.now() + withinMs;
    const failuresBefore = cluster.failures.length;
    const attempts: Attempt[] = [];
    // A later refusal doesn't undo an attempt that may still take effect.
    let inDoubt: Attempt | undefined;
    for (;;) {
      if (!inDoubt) this.#lastMsgId++;
      const node = nodes[(first + attempts.length) % nodes.length] ?? '';
      const attempt = await cluster.attempt({ client, node, msgId: this.#lastMsgId }, operation);
      attempts.push(attempt);
      const isOk = attempt.outcome.type === 'ok';
      if (isOk) this.lastNode = node;
      if (attempt.outcome.type === 'info') inDoubt ??= attempt;
      // A request that crashed one node would crash the next one too.
      const mustStop = cluster.hasEnded() || cluster.failures.length > failuresBefore || performance.now() >= deadline;
      if (isOk || mustStop || (inDoubt && !hasSessions)) {
        const decisive = isOk ? attempt : (inDoubt ?? attempt);
        history.end({ ...invoked, node: decisive.node }, decisive.outcome);
        return { outcome: decisive.outcome, attempts };
      }
      await sleep(RETRY_PAUSE_MS);
    }
  }
}
