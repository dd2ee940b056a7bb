import { defined } from '../kernel/invariant.ts';
import { isClient, type Milliseconds, type NodeId } from '../node/node.ts';
import type { Violation } from '../trace/checker.ts';
import type { StateCopy } from '../trace/events.ts';
import { wrong } from '../trace/wrong-fact.ts';
import type { Cluster } from './cluster.ts';
import type { Judge } from './judge.ts';
import type { ProtocolView, ServerSnapshot } from './scenario.ts';

/** How often progress is checked, in virtual milliseconds. */
export const POLL_INTERVAL_MS = 20;
/** How long to wait before resubmitting the final request to the leader. */
const RETRY_INTERVAL_MS = 300;

export interface LivenessCheckOptions {
  readonly protocol: ProtocolView;
  /** The simulation. Its `fleet` holds the nodes. */
  readonly cluster: Cluster;
  /** Holds the run's trace and its first violation (`broken`). */
  readonly judge: Judge;
  /** Byzantine nodes, which are not required to make progress. */
  readonly faulty: readonly NodeId[];
  /** If set, every request must be answered, and each of these clients must complete the final operations. */
  readonly clients: readonly NodeId[] | undefined;
  readonly withinMs: Milliseconds;
}

export interface UnansweredRequest {
  readonly node: NodeId;
  readonly request: unknown;
}

/** Returns an unanswered client request to the current incarnation of one of these nodes. */
export function findUnanswered({ fleet }: Cluster, nodes: readonly NodeId[]): UnansweredRequest | undefined {
  for (const node of nodes) {
    for (const caller of fleet.node(node).callers.values())
      if (caller.kind === 'client') return { node, request: caller.request };
  }
  return undefined;
}

/** A client is waiting itself, so only a server is said not to reply. */
export function violationOfUnanswered({ node, request }: UnansweredRequest): Violation {
  const text = JSON.stringify(request);
  return isClient(node)
    ? { summary: `${node}'s operation ${text} never got a result`, nodes: [node] }
    : {
        summary: `${node} never replied to the request ${text}`,
        nodes: [node],
        unanswered: request,
        wrong: wrong.missing('reply'),
      };
}

export function runningServers(fleet: Cluster['fleet']): readonly ServerSnapshot<StateCopy>[] {
  return [...fleet.states()].map(([id, state]) => ({ id, state, disk: fleet.node(id).disk.contents }));
}

/**
 * The last phase of a run, after all faults have healed. Submits one final request and reports a liveness violation
 * unless it takes effect on every correct server in time.
 */
export class LivenessCheck {
  readonly #options: LivenessCheckOptions;
  /** The first trace event of this phase that has not been read. */
  #nextEventIndex: number;
  /** The log index at which the final request was first applied during this phase. */
  #appliedAt: number | undefined;
  /** The operations that each client has completed successfully during this phase. */
  readonly #completed = new Map<NodeId, Set<unknown>>();

  constructor(options: LivenessCheckOptions) {
    this.#options = options;
    this.#nextEventIndex = options.judge.trace.events.length;
  }

  async run(): Promise<void> {
    const { cluster, protocol, withinMs } = this.#options;
    const endMs = cluster.time + withinMs;
    let nextRetryMs = cluster.time;
    while (!this.#isOver() && cluster.time < endMs && this.#isIncomplete()) {
      await this.#submitToClients();
      if (cluster.time >= nextRetryMs && this.#findLaggingServer() !== undefined && this.#submitToLeader())
        nextRetryMs = cluster.time + RETRY_INTERVAL_MS;
      await cluster.fleet.settle();
      await cluster.run(cluster.time + POLL_INTERVAL_MS);
    }
    if (this.#isOver() || !this.#isIncomplete()) return;
    const lagging = this.#findLaggingServer();
    if (lagging === undefined) return this.#reportClientViolation();
    this.#reportViolation(
      { summary: protocol.explainLack(lagging, cluster.fleet.states()), nodes: [lagging] },
      protocol.progressGoal ?? 'a new command takes effect on every correct server',
    );
  }

  #isOver(): boolean {
    return this.#options.cluster.hasStopped || this.#options.judge.broken !== undefined;
  }

  #isIncomplete(): boolean {
    if (this.#findLaggingServer() !== undefined) return true;
    return (
      this.#options.clients !== undefined &&
      (this.#findUnanswered() !== undefined || this.#findUnfinishedClient() !== undefined)
    );
  }

  /** The report says how far `request` got, unless it is null. */
  #reportViolation(
    violation: Violation,
    expected: string,
    request: unknown = this.#options.protocol.lastRequest,
  ): void {
    const { judge, protocol, withinMs } = this.#options;
    const got =
      request === null
        ? undefined
        : protocol.whereIs?.(request, runningServers(this.#options.cluster.fleet), judge.trace.events);
    judge.miss(protocol.liveness, {
      ...violation,
      ...(got !== undefined && { got }),
      expected: `within ${withinMs} ms after the last fault, ${expected}`,
    });
  }

  #readNewEvents(): void {
    const { judge, protocol, clients } = this.#options;
    const { events } = judge.trace;
    while (this.#nextEventIndex < events.length) {
      const event = defined(events[this.#nextEventIndex++], 'an unread event');
      // A `leave` event records that a node emitted an effect (`departure`).
      if (event.kind !== 'leave') continue;
      const { node, departure } = event;
      if (
        departure.kind === 'apply' &&
        this.#appliedAt === undefined &&
        protocol.isOf(departure.entry, protocol.lastRequest)
      )
        this.#appliedAt = departure.index;
      if (departure.kind === 'answer' && clients?.includes(node) && protocol.isSuccess?.(departure.reply) === true)
        this.#completed.set(node, (this.#completed.get(node) ?? new Set()).add(departure.request));
    }
  }

  // Server progress.

  /** Returns a correct server on which the final request has not taken effect. */
  #findLaggingServer(): NodeId | undefined {
    const { cluster, protocol, faulty } = this.#options;
    this.#readNewEvents();
    const members = protocol.members?.(cluster.fleet.states()) ?? cluster.fleet.servers;
    return cluster.fleet.servers.find(
      (id) =>
        members.includes(id) &&
        !faulty.includes(id) &&
        !protocol.holds(cluster.fleet.node(id).recorded, protocol.lastRequest, this.#appliedAt),
    );
  }

  /** Submits the final request to the leader. Returns false if there is no leader. */
  #submitToLeader(): boolean {
    const { cluster, protocol } = this.#options;
    const leader = protocol.leader(cluster.fleet.states());
    if (leader === undefined) return false;
    cluster.fleet.ask(leader, protocol.lastRequest);
    return true;
  }

  // Client progress.

  #findUnanswered(): UnansweredRequest | undefined {
    const { cluster, faulty, protocol, clients = [] } = this.#options;
    const nodes = protocol.serversMayIgnoreRequests ? clients : [...cluster.fleet.nodes.keys()];
    return findUnanswered(
      cluster,
      nodes.filter((id) => !faulty.includes(id)),
    );
  }

  #findUnfinishedClient(): { readonly client: NodeId; readonly operation: unknown } | undefined {
    for (const client of this.#options.clients ?? []) {
      const operation = this.#nextOperationOf(client);
      if (operation !== undefined) return { client, operation };
    }
    return undefined;
  }

  /** Returns the first final operation that this client has not completed successfully. */
  #nextOperationOf(client: NodeId): unknown {
    this.#readNewEvents();
    return this.#options.protocol.lastOperations?.find((operation) => !this.#completed.get(client)?.has(operation));
  }

  async #submitToClients(): Promise<void> {
    const { cluster, clients = [] } = this.#options;
    for (const client of clients) {
      const next = cluster.fleet.isFree(client) ? this.#nextOperationOf(client) : undefined;
      if (next === undefined) continue;
      cluster.fleet.ask(client, next);
      await cluster.fleet.settle();
    }
  }

  #reportClientViolation(): void {
    const unanswered = this.#findUnanswered();
    if (unanswered)
      return this.#reportViolation(
        violationOfUnanswered(unanswered),
        'every request gets a reply: its result, or an error saying that the outcome is unknown',
        unanswered.request,
      );
    const unfinished = this.#findUnfinishedClient();
    if (unfinished)
      this.#reportViolation(
        {
          summary: `${unfinished.client}'s operation ${JSON.stringify(unfinished.operation)} never succeeded, despite retries`,
          nodes: [unfinished.client],
        },
        'every client completes its operations',
        null,
      );
  }
}
