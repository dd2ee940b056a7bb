import { join } from 'node:path';
import {
  checkLinearizable,
  explainHistory,
  registerSpecification,
  type Explanation,
  type Verdict,
} from '../../harness/checkers/linearizability/index.ts';
import type { TimedFault } from '../../harness/fault-injection/fault-schedule.ts';
import { randomFor } from '../../harness/kernel/random.ts';
import { Client } from './client.ts';
import { startGuardian } from './guardian.ts';
import { History, type Counts } from './history.ts';
import { Nemesis } from './nemesis.ts';
import type { NodeCommand } from './node-process.ts';
import { ServerGroup, type NodeFailure } from './server-group.ts';
import { Workload } from './workload.ts';

export interface ClusterSettings {
  readonly command: (id: string, folder: string) => NodeCommand;
  readonly nodes: readonly string[];
  readonly clients: number;
  /** The number of keys in use at a time. */
  readonly keys: number;
  /** The target number of operations per second, across all clients. */
  readonly rate: number;
  readonly seed: number;
  /** The duration of the fault phase. */
  readonly forMs: number;
  /** Ends the fault phase early once this many operations have started. */
  readonly operationsMax: number;
  /** The faults to inject, timed from the first request. */
  readonly plan: readonly TimedFault[];
  /** An empty folder, for the nodes' state, their logs and the history. */
  readonly folder: string;
  /** The client request timeout, as in Maelstrom. */
  readonly timeoutMs: number;
  readonly initMsMax: number;
  /** A node that writes more lines per second than this fails the run. */
  readonly linesPerSecondMax: number;
  /** Within this time after healing, every node must reply and at least one operation must succeed. */
  readonly progressMsMax: number;
}

export const defaultClusterLimits = {
  timeoutMs: 1000,
  initMsMax: 10_000,
  linesPerSecondMax: 20_000,
  progressMsMax: 15_000,
} as const;

export interface ClusterResult {
  readonly counts: Counts;
  readonly commonReason?: { readonly why: string; readonly count: number };
  readonly lastedMs: number;
  readonly faults: number;
  readonly messages: { readonly delivered: number; readonly lost: number };
  /** Set if a node exited, failed to start or violated the wire protocol. */
  readonly failure?: NodeFailure;
  /** Set if the cluster didn't recover in time after healing. */
  readonly noProgressReason?: string;
  readonly history: Verdict;
  /** Set if the history is not linearizable. */
  readonly explanation?: Explanation;
  readonly isInterrupted: boolean;
}

/** A run's progress, for display. */
export interface ClusterStatus {
  readonly atMs: number;
  readonly counts: Counts;
  readonly activeFaults: readonly string[];
  readonly phase: 'starting' | 'running' | 'healing' | 'ending' | 'checking';
}

export interface ClusterObserver {
  readonly onStatus: (status: ClusterStatus) => void;
  readonly signal: AbortSignal;
}

const STATUS_MS = 200;
const HEALING_GAP_MS_MAX = 200;

/**
 * Runs nodes as real processes under client load and faults, checks the history for linearizability, and kills all the
 * processes. The seed determines faults, losses and requests but not real timing, so a run can't be reproduced exactly.
 */
export async function runCluster(settings: ClusterSettings, observer: ClusterObserver): Promise<ClusterResult> {
  const run = new ClusterRun(settings, observer);
  try {
    return await run.run();
  } finally {
    await run.end();
  }
}

class ClusterRun {
  readonly #settings: ClusterSettings;
  readonly #observer: ClusterObserver;
  readonly #startedAt = performance.now();
  readonly #guardian = startGuardian();
  readonly #group: ServerGroup;
  readonly #history: History;
  readonly #workload: Workload;
  readonly #clients: Client[] = [];
  readonly #byName = new Map<string, Client>();
  readonly #stop = new AbortController();
  readonly #statusTimer: NodeJS.Timeout;
  readonly #onExit = (): void => void this.#group.end();
  #nemesis: Nemesis | undefined;
  #phase: ClusterStatus['phase'] = 'starting';
  #nameCount = 0;
  #failure: NodeFailure | undefined;
  #noProgressReason: string | undefined;
  // The presumed leader: the node that most recently completed an operation successfully.
  #leader: string;
  /** The nodes that have replied since healing, and whether any operation has succeeded. */
  #progress = { answered: new Set<string>(), hasSucceeded: false };

  constructor(settings: ClusterSettings, observer: ClusterObserver) {
    this.#settings = settings;
    this.#observer = observer;
    const { nodes: ids, seed, command, folder, initMsMax, linesPerSecondMax, keys } = settings;
    this.#leader = ids[0] ?? '';
    this.#history = new History(join(folder, 'history.jsonl'), () => this.#elapsedMs());
    this.#workload = new Workload(seed, keys);
    this.#group = new ServerGroup({
      ids,
      seed,
      command,
      folder,
      guardian: this.#guardian,
      initMsMax,
      linesPerSecondMax,
      onClientMessage: ({ dest, body }) => this.#byName.get(dest)?.receive(body),
      onFailure: (failure) => {
        this.#failure ??= failure;
        this.#stop.abort();
      },
    });
    process.once('exit', this.#onExit);
    this.#stop.signal.addEventListener('abort', () => void this.#group.end());
    observer.signal.addEventListener('abort', () => this.#stop.abort());
    this.#statusTimer = setInterval(() => this.#reportStatus(), STATUS_MS);
  }

  async run(): Promise<ClusterResult> {
    const { signal } = this.#observer;
    const group = this.#group;
    await Promise.all(group.ids.map((id) => group.start(id)));
    const loops = this.#hasStopped() ? [] : this.#startClients();
    const { forMs } = this.#settings;
    if (!this.#hasStopped()) {
      this.#phase = 'running';
      this.#nemesis = this.#startNemesis();
      await this.#waitUntil(() => this.#history.invocations >= this.#settings.operationsMax, forMs);
      await this.#healAndWait();
    }
    this.#phase = 'ending';
    for (const client of this.#clients) {
      if (this.#hasStopped()) client.abandon();
      else client.end();
    }
    await Promise.all(loops);
    const lastedMs = this.#elapsedMs();
    await group.end();
    this.#phase = 'checking';
    this.#reportStatus();
    const { commonReason } = this.#history;
    const operations = this.#history.operations();
    const history = checkLinearizable(operations, registerSpecification);
    const explanation = history.verdict === 'violated' ? await explainHistory(operations) : undefined;
    return {
      counts: this.#history.counts,
      ...(commonReason && { commonReason }),
      lastedMs,
      faults: this.#nemesis?.faultCount ?? 0,
      messages: { delivered: group.delivered, lost: group.lost },
      ...(this.#failure && { failure: this.#failure }),
      ...(this.#noProgressReason !== undefined && { noProgressReason: this.#noProgressReason }),
      history,
      ...(explanation && { explanation }),
      isInterrupted: signal.aborted,
    };
  }

  /** Stops all timers, clients and processes. */
  async end(): Promise<void> {
    clearInterval(this.#statusTimer);
    this.#nemesis?.stop();
    for (const client of this.#clients) client.abandon();
    await this.#group.end();
    this.#guardian.end();
    process.off('exit', this.#onExit);
    await this.#history.close();
  }

  #hasStopped(): boolean {
    return this.#stop.signal.aborted;
  }

  #elapsedMs(): number {
    return Math.round(performance.now() - this.#startedAt);
  }

  #startClients(): Promise<void>[] {
    const { clients, rate, seed, timeoutMs } = this.#settings;
    const gapMs = (clients * 1000) / rate;
    for (let i = 0; i < clients; i++) {
      const random = randomFor(seed, `client ${i}`);
      const { ids } = this.#group;
      // Pinned clients cover every node, including stale ones. Given enough clients, they only read, so that a hanging
      // write can't block them. Roaming clients look for a node that serves their writes.
      const roams = Math.floor(i / ids.length) % 2 === 1;
      const kind = clients < 2 * ids.length ? 'any' : roams ? 'write' : 'read';
      const client = new Client(ids[i % ids.length] ?? '', {
        history: this.#history,
        newName: (one) => this.#assignName(one),
        send: (envelope) => this.#group.fromClient(envelope),
        nextOperation: () => this.#workload.next(kind),
        timeoutMs,
        ...(roams && { otherNode: () => random.pick(ids) }),
        // Cap the interval while healing, so that every node gets a request soon even at a low rate.
        nextGapMs: () =>
          Math.min(random.between(0, Math.round(2 * gapMs)), this.#phase === 'healing' ? HEALING_GAP_MS_MAX : Infinity),
        onReply: (node, isOk) => this.#recordReply(node, isOk),
        onInvalidReply: (node, problem, reply) => {
          this.#failure ??= {
            node,
            message: `${node} answered ${JSON.stringify(reply)}, which Maelstrom does not allow: ${problem}.`,
          };
          this.#stop.abort();
        },
      });
      this.#clients.push(client);
    }
    return this.#clients.map((client) => client.run());
  }

  #assignName(client: Client): string {
    const name = `c${++this.#nameCount}`;
    this.#byName.set(name, client);
    return name;
  }

  #startNemesis(): Nemesis {
    return new Nemesis({
      plan: this.#settings.plan,
      group: this.#group,
      leader: () => this.#leader,
      onFault: (text) => this.#history.note(text),
    });
  }

  #recordReply(node: string, isOk: boolean): void {
    this.#progress.answered.add(node);
    if (!isOk) return;
    this.#progress.hasSucceeded = true;
    this.#leader = node;
  }

  async #healAndWait(): Promise<void> {
    if (this.#hasStopped()) return;
    this.#phase = 'healing';
    this.#history.note('all faults end');
    await this.#nemesis?.heal();
    this.#progress = { answered: new Set(), hasSucceeded: false };
    for (const client of this.#clients) client.wake();
    const { progressMsMax } = this.#settings;
    const silent = (): readonly string[] => this.#group.ids.filter((id) => !this.#progress.answered.has(id));
    await this.#waitUntil(() => this.#progress.hasSucceeded && silent().length === 0, progressMsMax);
    if (this.#hasStopped()) return;
    const within = `within ${progressMsMax / 1000} seconds after all faults had ended`;
    const advice = 'If the machine is busy, try fewer --nodes.';
    if (silent().length > 0) this.#noProgressReason = `${silent().join(', ')} did not respond ${within}. ${advice}`;
    else if (!this.#progress.hasSucceeded)
      this.#noProgressReason = `No operation succeeded ${within}; every node answered with errors. ${advice}`;
  }

  /** Waits until the condition holds, the time runs out or the run is stopped. */
  async #waitUntil(condition: () => boolean, withinMs: number): Promise<void> {
    const end = performance.now() + withinMs;
    while (!condition() && !this.#hasStopped() && performance.now() < end)
      await new Promise((resolve) => setTimeout(resolve, 10));
  }

  #reportStatus(): void {
    const activeFaults = this.#phase === 'running' ? (this.#nemesis?.activeFaults ?? []) : [];
    this.#observer.onStatus({
      atMs: this.#elapsedMs(),
      counts: this.#history.counts,
      activeFaults,
      phase: this.#phase,
    });
  }
}
