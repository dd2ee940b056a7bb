import { serversOf } from '../../../harness/cluster/run-conditions.ts';
import { defaultRunLimits, startCluster, type Cluster } from '../../../harness/cluster/cluster.ts';
import { fastMachine } from '../../../harness/cluster/fleet.ts';
import type { OpenNode } from '../../../harness/cluster/hosted-node.ts';
import { Judge } from '../../../harness/cluster/judge.ts';
import { hasFailed, runOf, type Run } from '../../../harness/cluster/simulation.ts';
import { calmNetwork } from '../../../harness/network/network.ts';
import type { RunSpec, RunTrace } from '../lab.ts';
import type { Milliseconds, NodeId } from '../../../harness/node/node.ts';
import { EntryTracker } from './entry-tracker.ts';
import { toLabTrace } from './lab-trace.ts';
import { leaderFinders } from './stacks.ts';

/** Virtual time to wait for a leader or a commit. */
const PROGRESS_TIMEOUT_MS = 20_000;
/** Time to wait for replies after the last request of the steady phase. */
const REPLY_TIMEOUT_MS = 2000;
/** Time for the first leader to finish its initial work. */
const SETTLING_MS = 100;
/**
 * Time from the last request to a leader that can't receive until its crash: long enough for one retransmission, too
 * short for an election.
 */
const CRASH_DELAY_MS = 70;

/** The outcome of a run. `trace` is set only on success. */
export interface StackRun {
  readonly run: Run;
  readonly trace?: RunTrace;
  readonly noProgressReason?: string;
}

/** Simulates one stack (a Raft or Multi-Paxos cluster) as `spec` describes. `open` creates each node. */
export async function runStack(spec: RunSpec, open: OpenNode): Promise<StackRun> {
  const { n, faults, tuning, seed } = spec;
  const { patience: timeoutScale, delayMs, writeMs } = tuning;
  // With no invariants to check, this only records the trace.
  const recorder = new Judge([]);
  const entries = new EntryTracker(spec);
  const servers = serversOf({ servers: n });
  const cluster = await startCluster({
    seed,
    servers,
    // A slower clock lengthens all of a server's timeouts.
    clockRates: Object.fromEntries(servers.map((id) => [id, 1 / timeoutScale])),
    open,
    start: {},
    network: {
      ...calmNetwork,
      delayMsMin: Math.ceil(delayMs / 2),
      delayMsMax: delayMs + Math.floor(delayMs / 2),
      loss: faults.loss,
    },
    disk: { writeMsMin: 0, writeMsMax: writeMs },
    // Computation takes no virtual time.
    machine: fastMachine,
    manualTimers: [],
    exchangeStates: false,
    limits: defaultRunLimits,
    onEvent: (event) => {
      entries.onEvent(event);
      return recorder.onEvent(event);
    },
  });
  const noProgressReason = await new StackRunner(spec, cluster, entries).run();
  cluster.fleet.close();
  const run = runOf(seed, recorder, cluster.fleet, cluster.exceeded);
  if (hasFailed(run)) return { run };
  return noProgressReason === undefined
    ? { run, trace: toLabTrace(spec, servers, recorder.trace.events, entries) }
    : { run, noProgressReason };
}

/** Drives a cluster through the phases of a run. Each returns the reason if it gets stuck, and otherwise undefined. */
class StackRunner {
  readonly #spec: RunSpec;
  readonly #cluster: Cluster;
  readonly #entries: EntryTracker;
  /** The factor by which the servers' timeouts, and so the waits for them, are longer than usual. */
  readonly #timeoutScale: number;

  constructor(spec: RunSpec, cluster: Cluster, entries: EntryTracker) {
    this.#spec = spec;
    this.#cluster = cluster;
    this.#entries = entries;
    this.#timeoutScale = spec.tuning.patience;
  }

  async run(): Promise<string | undefined> {
    return (await this.#runSteadyPhase()) ?? (await this.#runLeaderChange());
  }

  /** Elects a leader and submits the workload. */
  async #runSteadyPhase(): Promise<string | undefined> {
    const { workload, tuning } = this.#spec;
    await this.#cluster.run(0);
    if (!(await this.#runUntil(() => this.#leader() !== undefined))) return 'no leader was elected';
    await this.#wait(SETTLING_MS * this.#timeoutScale);
    for (let i = 0; i < workload.entries; i++) {
      await this.#submitToLeader();
      await this.#wait(workload.everyMs);
    }
    await this.#runUntil(() => this.#entries.areAllAnswered, REPLY_TIMEOUT_MS);
    // A deposed leader may have lost every entry so far.
    if (!(await this.#submitUntil(() => this.#entries.hasCommit))) return 'none of the first entries was committed';
    // Let in-flight messages and their replies arrive.
    await this.#wait(4 * tuning.delayMs + 2 * tuning.writeMs);
    return undefined;
  }

  /** Crashes the leader while it has uncommitted entries, and runs until its successor commits a new one. */
  async #runLeaderChange(): Promise<string | undefined> {
    const { faults, tuning } = this.#spec;
    const cluster = this.#cluster;
    if (!(await this.#runUntil(() => this.#leader() !== undefined)))
      return 'there was no leader after all entries had been submitted';
    const leader = this.#leader();
    if (leader === undefined) return undefined;
    // Cut the links to the leader, so that it can replicate the next entries but never commit them.
    cluster.cut(cluster.fleet.servers.filter((id) => id !== leader).map((from) => [from, leader] as const));
    for (let i = 0; i < faults.uncommitted; i++) await this.#submit(leader);
    await this.#wait(3 * tuning.delayMs + 2 * tuning.writeMs + CRASH_DELAY_MS * this.#timeoutScale);
    cluster.strike({ do: 'crash', node: leader });
    if (!(await this.#submitUntil(() => this.#entries.hasCommitAfterCrash)))
      return `no new entry was committed after ${leader} crashed`;
    await this.#wait(4 * tuning.delayMs);
    return undefined;
  }

  /** Submits entries to the current leader until `isCommitted` holds or the cluster stops. Returns false on timeout. */
  async #submitUntil(isCommitted: () => boolean): Promise<boolean> {
    const { workload } = this.#spec;
    const endMs = this.#cluster.time + PROGRESS_TIMEOUT_MS * this.#timeoutScale;
    while (!this.#cluster.hasStopped && !isCommitted() && this.#cluster.time < endMs) {
      await this.#submitToLeader();
      await this.#runUntil(isCommitted, workload.everyMs);
    }
    return this.#cluster.hasStopped || isCommitted();
  }

  #leader(): NodeId | undefined {
    return leaderFinders[this.#spec.stack](this.#cluster.fleet.states());
  }

  async #submitToLeader(): Promise<void> {
    const leader = this.#leader();
    if (leader !== undefined) await this.#submit(leader);
  }

  async #submit(node: NodeId): Promise<void> {
    this.#cluster.fleet.ask(node, this.#entries.nextRequest());
    await this.#cluster.fleet.settle();
  }

  async #wait(ms: Milliseconds): Promise<void> {
    await this.#cluster.run(this.#cluster.time + Math.round(ms));
  }

  /** Runs until `isReached` holds or the cluster stops. Returns false on timeout. */
  async #runUntil(isReached: () => boolean, withinMs = PROGRESS_TIMEOUT_MS * this.#timeoutScale): Promise<boolean> {
    await this.#cluster.run(this.#cluster.time + Math.round(withinMs), isReached);
    return this.#cluster.hasStopped || isReached();
  }
}
