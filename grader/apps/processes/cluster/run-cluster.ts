import { join } from 'node:path';
import { checkLinearizable, registerSpecification } from '../../../harness/checkers/linearizability/index.ts';
import type { TimedFault } from '../../../harness/fault-injection/fault-schedule.ts';
import { randomFor } from '../../../harness/kernel/random.ts';
import { Client, Workload } from './workload.ts';
import { checkHistory, History, HISTORY_FILE, type CheckedHistory, type Counts } from './history.ts';
import { watchMachineLoad } from './machine-load.ts';
import { Nemesis } from './nemesis.ts';
import { ProcessCluster, type ProcessSettings } from './process-cluster.ts';
import { RetryingClient } from './retrying-client.ts';
import type { NodeFailure } from './server-group.ts';

export interface ClusterSettings extends ProcessSettings {
  readonly clients: number;
  /** The number of keys in use at a time. */
  readonly keys: number;
  /** The target number of operations per second, across all clients. */
  readonly rate: number;
  /** The duration of the fault phase. */
  readonly forMs: number;
  /** Ends the fault phase early once this many operations have started. */
  readonly operationsMax: number;
  /** The faults to inject, timed from the first request. */
  readonly plan: readonly TimedFault[];
  /** Whether the run ends by killing all nodes, restarting them and reading every key. */
  readonly testsDurability: boolean;
}

export interface ClusterResult extends CheckedHistory {
  readonly counts: Counts;
  readonly commonReason?: { readonly why: string; readonly count: number };
  readonly lastedMs: number;
  readonly faults: number;
  readonly messages: { readonly delivered: number; readonly lost: number };
  readonly failure?: NodeFailure | undefined;
  /** Set if the cluster didn't answer in time although no fault was active. */
  readonly noProgressReason?: string | undefined;
  readonly wasMachineBusy?: boolean;
  /** The number of keys that had a value after all nodes restarted. Absent if there was no such restart. */
  readonly recoveredKeys?: number;
  /** Whether the history was linearizable only until that restart. */
  readonly isBrokenByRestart?: boolean;
  readonly isInterrupted: boolean;
}

/** A run's progress, for display. */
export interface ClusterStatus {
  readonly atMs: number;
  readonly counts: Counts;
  readonly activeFaults: readonly string[];
  readonly phase: 'starting' | 'running' | 'healing' | 'ending' | 'restarting' | 'checking';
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
  readonly #cluster: ProcessCluster;
  readonly #history: History;
  readonly #workload: Workload;
  readonly #clients: Client[] = [];
  readonly #statusTimer: NodeJS.Timeout;
  #nemesis: Nemesis | undefined;
  #phase: ClusterStatus['phase'] = 'starting';
  #nameCount = 0;
  #noProgressReason: string | undefined;
  // The presumed leader: the node that most recently completed an operation successfully.
  #leader: string;
  /** The nodes that have replied since healing, and whether any operation has succeeded. */
  #progress = { answered: new Set<string>(), hasSucceeded: false };

  constructor(settings: ClusterSettings, observer: ClusterObserver) {
    this.#settings = settings;
    this.#observer = observer;
    const { nodes, seed, folder, keys } = settings;
    this.#leader = nodes[0] ?? '';
    this.#history = new History(join(folder, HISTORY_FILE));
    this.#workload = new Workload(seed, keys);
    this.#cluster = new ProcessCluster(settings, () => void this.#stop());
    observer.signal.addEventListener('abort', () => void this.#stop());
    this.#statusTimer = setInterval(() => this.#reportStatus(), STATUS_MS);
  }

  async run(): Promise<ClusterResult> {
    const cluster = this.#cluster;
    const wasMachineBusy = watchMachineLoad();
    await cluster.start();
    if (!cluster.hasEnded()) await this.#runWorkload();
    const beforeRestart = this.#history.operations();
    const restarts = this.#settings.testsDurability && this.#isHealthy();
    const recoveredKeys = restarts ? await this.#restartAndRead() : undefined;
    const measured = { lastedMs: this.#history.elapsedMs(), wasMachineBusy: wasMachineBusy() };
    await this.#stop();
    this.#phase = 'checking';
    this.#reportStatus();
    const checked = await checkHistory(this.#history.operations());
    const { commonReason, counts } = this.#history;
    const [failure] = cluster.failures;
    return {
      ...checked,
      ...measured,
      counts,
      ...(commonReason && { commonReason }),
      faults: (this.#nemesis?.faultCount ?? 0) + (restarts ? 1 : 0),
      messages: { delivered: cluster.group.delivered, lost: cluster.group.lost },
      ...(failure && { failure }),
      ...(this.#noProgressReason !== undefined && { noProgressReason: this.#noProgressReason }),
      ...(recoveredKeys !== undefined && { recoveredKeys }),
      isBrokenByRestart:
        restarts &&
        checked.history.verdict === 'violated' &&
        checkLinearizable(beforeRestart, registerSpecification).verdict === 'linearizable',
      isInterrupted: this.#observer.signal.aborted,
    };
  }

  async end(): Promise<void> {
    clearInterval(this.#statusTimer);
    await this.#stop();
    this.#history.close();
  }

  /** Stops all faults, clients and processes. */
  #stop(): Promise<void> {
    this.#nemesis?.stop();
    for (const client of this.#clients) client.end();
    return this.#cluster.end();
  }

  #isHealthy(): boolean {
    return !this.#cluster.hasEnded() && this.#noProgressReason === undefined;
  }

  async #runWorkload(): Promise<void> {
    const { operationsMax, forMs } = this.#settings;
    const loops = this.#startClients();
    this.#phase = 'running';
    this.#nemesis = this.#startNemesis();
    await this.#waitUntil(() => this.#history.invocations >= operationsMax, forMs);
    await this.#healAndWait();
    this.#phase = 'ending';
    for (const client of this.#clients) client.end();
    await Promise.all(loops);
  }

  /**
   * Returns the number of keys that have a value afterwards. Killing some nodes can't show that the disks work, because
   * the others refill an empty node.
   */
  async #restartAndRead(): Promise<number> {
    const { nodes, clients, progressMsMax } = this.#settings;
    const [cluster, history] = [this.#cluster, this.#history];
    this.#phase = 'restarting';
    history.note('all nodes are killed and restart');
    await cluster.kill();
    await cluster.start();
    const unread = [...this.#workload.allKeys];
    let recoveredKeys = 0;
    const readKeys = async (): Promise<void> => {
      const client = new RetryingClient({ cluster, history, name: this.#newName(), hasSessions: false });
      for (let key = unread.pop(); key !== undefined && this.#isHealthy(); key = unread.pop()) {
        const { outcome } = await client.perform({ type: 'read', key }, nodes, progressMsMax);
        if (outcome.type === 'ok') recoveredKeys += (outcome.result as { type: string }).type === 'read_ok' ? 1 : 0;
        else if (this.#isHealthy())
          this.#noProgressReason = `After all nodes were killed and restarted, key ${key} could not be read for ${progressMsMax / 1000} seconds (last attempt: ${outcome.why}).`;
      }
    };
    await Promise.all(Array.from({ length: clients }, readKeys));
    return recoveredKeys;
  }

  #startClients(): Promise<void>[] {
    const { clients, rate, seed } = this.#settings;
    const gapMs = (clients * 1000) / rate;
    for (let i = 0; i < clients; i++) {
      const random = randomFor(seed, `client ${i}`);
      const { ids } = this.#cluster.group;
      // Pinned clients cover every node, including stale ones. Given enough clients, they only read, so that a hanging
      // write can't block them. Roaming clients look for a node that serves their writes.
      const roams = Math.floor(i / ids.length) % 2 === 1;
      const kind = clients < 2 * ids.length ? 'any' : roams ? 'write' : 'read';
      const client = new Client(ids[i % ids.length] ?? '', {
        history: this.#history,
        newName: () => this.#newName(),
        cluster: this.#cluster,
        nextOperation: () => this.#workload.next(kind),
        ...(roams && { otherNode: () => random.pick(ids) }),
        // Cap the interval while healing, so that every node gets a request soon even at a low rate.
        nextGapMs: () =>
          Math.min(random.between(0, Math.round(2 * gapMs)), this.#phase === 'healing' ? HEALING_GAP_MS_MAX : Infinity),
        onReply: (node, isOk) => this.#recordReply(node, isOk),
      });
      this.#clients.push(client);
    }
    return this.#clients.map((client) => client.run());
  }

  #newName(): string {
    return `c${++this.#nameCount}`;
  }

  #startNemesis(): Nemesis {
    return new Nemesis({
      plan: this.#settings.plan,
      group: this.#cluster.group,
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
    if (this.#cluster.hasEnded()) return;
    this.#phase = 'healing';
    const hadFaults = (this.#nemesis?.faultCount ?? 0) > 0;
    if (hadFaults) this.#history.note('all faults end');
    await this.#nemesis?.heal();
    this.#progress = { answered: new Set(), hasSucceeded: false };
    for (const client of this.#clients) client.wake();
    const { progressMsMax } = this.#settings;
    const silent = (): readonly string[] => this.#cluster.group.ids.filter((id) => !this.#progress.answered.has(id));
    await this.#waitUntil(() => this.#progress.hasSucceeded && silent().length === 0, progressMsMax);
    if (this.#cluster.hasEnded()) return;
    const within = `within ${progressMsMax / 1000} seconds${hadFaults ? ' after all faults had ended' : ''}`;
    if (silent().length > 0) this.#noProgressReason = `${silent().join(', ')} did not respond ${within}.`;
    else if (!this.#progress.hasSucceeded)
      this.#noProgressReason = `No operation succeeded ${within}; every node answered with errors.`;
  }

  /** Waits until the condition holds, the time runs out or the run is stopped. */
  async #waitUntil(condition: () => boolean, withinMs: number): Promise<void> {
    const end = performance.now() + withinMs;
    while (!condition() && !this.#cluster.hasEnded() && performance.now() < end)
      await new Promise((resolve) => setTimeout(resolve, 10));
  }

  #reportStatus(): void {
    const activeFaults = this.#phase === 'running' ? (this.#nemesis?.activeFaults ?? []) : [];
    this.#observer.onStatus({
      atMs: this.#history.elapsedMs(),
      counts: this.#history.counts,
      activeFaults,
      phase: this.#phase,
    });
  }
}
