import type { CodeHost } from '../cluster/code-host.ts';
import type { HostedNode, StepOutput } from '../cluster/hosted-node.ts';
import type { Scenario } from '../cluster/scenario.ts';
import { hasFailed, type Run } from '../cluster/simulation.ts';
import type { MonitoredCodeHost } from './monitored-code-host.ts';

export interface Simulated {
  readonly scenario: Scenario;
  readonly checkers: readonly string[];
  /** The number of seeds to run, unless overridden on the command line. */
  readonly seeds: number;
}

/** A seed's run, and its repetition in separate module instances if it has one. */
export interface SeedResult {
  readonly run: Run;
  readonly again?: Run;
}

export function hasPassed({ run, again }: SeedResult): boolean {
  return !hasFailed(run) && (!again || run.trace.isLike(again.trace));
}

export type NodeOpener = Pick<CodeHost, 'openNode'>;

/** Identifies a run within its test. */
export interface RunId {
  /** The number of rows and runs before it. */
  readonly index: number;
  readonly scenarioName: string;
  readonly seed: number;
}

export interface PlannedSeed extends RunId {
  /** Calls `createOpener` once for each run. */
  readonly start: (createOpener: () => NodeOpener) => Promise<SeedResult>;
}

/** A run waits for its turn after this many steps, so that a message storm is not simulated many times over. */
const EARLY_STEPS_MAX = 3000;

/**
 * Starts a test's coming runs early, so that their steps share the round trips to a sandbox. An early run counts only
 * if it passes. Otherwise the others are cancelled and the caller repeats it alone, so that no failure can come from
 * runs that disturb each other.
 *
 * Waking another process costs more than a node's step. So the test's body first runs without the submission, to list
 * its scenarios. Then up to 32 seeds start at once, and are judged in order.
 */
export class Lookahead {
  readonly #host: MonitoredCodeHost;
  readonly #listScenarios: () => Promise<Simulated[]>;
  readonly #started: EarlySeed[] = [];
  #comingScenarios: Simulated[] | undefined;
  #planned: Iterator<PlannedSeed, void> | undefined;
  #width: number;

  /** Faulty code mostly fails on the first seeds. After a failed test, concurrency therefore starts at one and doubles. */
  constructor(host: MonitoredCodeHost, listScenarios: () => Promise<Simulated[]>, hasFailedTest: boolean) {
    this.#host = host;
    this.#listScenarios = listScenarios;
    this.#width = hasFailedTest ? 1 : host.width;
  }

  /** Announces the scenario whose seeds are taken next. `plan` lists the seeds of that scenario and later ones. */
  async begin(
    simulated: Simulated,
    plan: (scenarios: readonly Simulated[]) => Iterator<PlannedSeed, void>,
  ): Promise<void> {
    if (!this.#comingScenarios) {
      this.#comingScenarios = await this.#listScenarios();
      this.#planned = plan([...this.#comingScenarios]);
    }
    if (this.#comingScenarios.shift()?.scenario.name === simulated.scenario.name) return;
    await this.cancel();
    this.#planned = plan([simulated]);
  }

  /** Returns the seed's result, or undefined if the caller must run it. No other run is in progress then. */
  async take(seed: number): Promise<SeedResult | undefined> {
    const width = this.#width;
    this.#width = Math.min(this.#host.width, 2 * width);
    if (width === 1) return void this.#planned?.next();
    while (this.#started.length < width) {
      const planned = this.#planned?.next().value;
      if (!planned) break;
      this.#started.push(new EarlySeed(planned, this.#host));
    }
    const [first] = this.#started;
    const result = first?.seed === seed ? await first.finish() : undefined;
    if (result) this.#started.shift();
    else await this.cancel();
    return result;
  }

  async cancel(): Promise<void> {
    this.#comingScenarios = [];
    this.#planned = undefined;
    await Promise.all(this.#started.splice(0).map((early) => early.cancel()));
  }
}

const CANCELLED: StepOutput = {
  effects: [],
  after: {},
  output: [],
  fault: { verdict: 'fail', summary: 'The run was cancelled' },
};

/** The runs of a seed that has started before its turn. */
class EarlySeed {
  readonly seed: number;
  readonly #host: MonitoredCodeHost;
  readonly #forks: MonitoredCodeHost[] = [];
  readonly #result: Promise<SeedResult>;
  readonly #waitingRuns: (() => void)[] = [];
  #status: 'early' | 'due' | 'cancelled' = 'early';

  constructor({ scenarioName, seed, start }: PlannedSeed, host: MonitoredCodeHost) {
    this.seed = seed;
    this.#host = host;
    this.#result = start(() => this.#createOpener(scenarioName));
    // Prevents an unhandled rejection; `finish` rethrows the error.
    this.#result.catch(() => undefined);
  }

  /** If the runs pass, adds their output to the test's and returns them. */
  async finish(): Promise<SeedResult | undefined> {
    this.#resume('due');
    const result = await this.#result;
    if (!hasPassed(result)) return undefined;
    for (const fork of this.#forks) this.#host.join(fork);
    return result;
  }

  async cancel(): Promise<void> {
    this.#resume('cancelled');
    await this.#result.catch(() => undefined);
  }

  #resume(status: 'due' | 'cancelled'): void {
    this.#status = status;
    for (const resume of this.#waitingRuns.splice(0)) resume();
  }

  #createOpener(scenarioName: string): NodeOpener {
    const fork = this.#host.fork(scenarioName);
    this.#forks.push(fork);
    return {
      openNode: async (instance, init) => {
        const node = await fork.openNode(instance, init);
        const step: HostedNode['step'] = (input) => {
          if (this.#status === 'cancelled') return CANCELLED;
          if (this.#status === 'due' || fork.calls < EARLY_STEPS_MAX) return node.step(input);
          return new Promise<void>((resume) => void this.#waitingRuns.push(resume)).then(() => step(input));
        };
        return { ...node, step };
      },
    };
  }
}
