import type { KvOperation } from '../../../harness/node/kv.ts';
import type { Body } from '../wire.ts';
import { startGuardian } from './child-processes.ts';
import { outcomeOf, replyProblem, type Outcome } from './outcome.ts';
import { ServerGroup, type GroupSettings, type NodeFailure } from './server-group.ts';

export interface ProcessSettings extends GroupSettings {
  /** The client request timeout, as in Maelstrom. */
  readonly timeoutMs: number;
  /** The time in which a cluster without faults must complete an operation. */
  readonly progressMsMax: number;
}

export const defaultClusterLimits = {
  timeoutMs: 1000,
  initMsMax: 10_000,
  linesPerSecondMax: 20_000,
  progressMsMax: 15_000,
} as const;

export interface RequestHeader {
  readonly client: string;
  readonly node: string;
  readonly msgId: number;
}

/** The result of sending an operation to one node, once. */
export interface Attempt {
  readonly node: string;
  readonly delivery: 'answered' | 'unanswered' | 'not-sent';
  readonly outcome: Outcome;
  readonly errorCode?: unknown;
}

/** Node processes as their clients see them. No process outlives `end`, or the grader. */
export class ProcessCluster {
  readonly group: ServerGroup;
  readonly failures: NodeFailure[] = [];
  readonly #timeoutMs: number;
  readonly #onFailure: (failure: NodeFailure) => void;
  readonly #guardian = startGuardian();
  /** The callback for each awaited reply, by client and message id. It gets null if no reply will come. */
  readonly #pendingRequests = new Map<string, (reply: Body | null) => void>();
  readonly #onExit = (): void => void this.group.end();
  #ended: Promise<void> | undefined;

  constructor(settings: ProcessSettings, onFailure: (failure: NodeFailure) => void) {
    this.#timeoutMs = settings.timeoutMs;
    this.#onFailure = (failure) => {
      this.failures.push(failure);
      onFailure(failure);
    };
    this.group = new ServerGroup({
      ...settings,
      guardian: this.#guardian,
      onClientMessage: ({ dest, body }) => this.#pendingRequests.get(`${dest} ${body.in_reply_to}`)?.(body),
      onFailure: this.#onFailure,
    });
    process.once('exit', this.#onExit);
  }

  hasEnded(): boolean {
    return this.#ended !== undefined;
  }

  async start(nodes = this.group.ids): Promise<void> {
    await Promise.all(nodes.map((id) => this.group.start(id)));
  }

  async kill(nodes = this.group.ids): Promise<void> {
    await Promise.all(nodes.map((id) => this.group.kill(id)));
  }

  /** Returns the node's reply, or null after a timeout. */
  async call({ client, node, msgId }: RequestHeader, body: Body): Promise<Body | null | 'not-sent'> {
    if (!this.group.fromClient({ src: client, dest: node, body: { ...body, msg_id: msgId } })) return 'not-sent';
    const id = `${client} ${msgId}`;
    return new Promise((resolve) => {
      const finish = (reply: Body | null): void => {
        clearTimeout(timeout);
        this.#pendingRequests.delete(id);
        resolve(reply);
      };
      const timeout = setTimeout(finish, this.#timeoutMs, null);
      this.#pendingRequests.set(id, finish);
    });
  }

  async attempt(header: RequestHeader, operation: KvOperation): Promise<Attempt> {
    const { node } = header;
    const reply = await this.call(header, { ...operation, key: JSON.parse(operation.key) as unknown });
    if (reply === 'not-sent') return { node, delivery: reply, outcome: { type: 'fail', why: 'the node is down' } };
    const problem = reply && replyProblem(operation, reply);
    if (problem !== null)
      this.#onFailure({
        node,
        message: `${node} answered ${JSON.stringify(reply)}, which Maelstrom does not allow: ${problem}.`,
      });
    const outcome = outcomeOf(operation, problem === null ? reply : null);
    return { node, delivery: reply ? 'answered' : 'unanswered', outcome, errorCode: reply?.['code'] };
  }

  /** Kills all processes, and stops waiting for their replies. */
  end(): Promise<void> {
    for (const finish of this.#pendingRequests.values()) finish(null);
    this.#ended ??= this.group.end().then(() => {
      this.#guardian.end();
      process.off('exit', this.#onExit);
    });
    return this.#ended;
  }
}
