import { defaultRunLimits, type RunLimits } from '../../cluster/cluster.ts';
import { isEndlessLoop } from '../../cluster/code-error.ts';
import type { NodeInit, HostedNode, OpenNode } from '../../cluster/hosted-node.ts';
import { replay } from '../../cluster/replay.ts';
import { generateRunConditions, clientsOf } from '../../cluster/run-conditions.ts';
import type { Scenario } from '../../cluster/scenario.ts';
import type { Schedule } from '../../cluster/schedule.ts';
import { hasFailed, runScenario, type Run, type SimulationOptions } from '../../cluster/simulation.ts';
import type { CountedSeeds } from './counted-seeds.ts';
import { culpritsIn } from '../culprits.ts';
import type { PlayRun, RunRepeater } from '../failed-case.ts';
import type { SeedResult, Simulated } from '../lookahead.ts';
import type { MonitoredCodeHost } from '../monitored-code-host.ts';
import { optionsOf, repetitionOf, type ScenarioOptions } from '../plan-seeds.ts';
import { shrinkFaults, shrinkRun } from './shrink-run.ts';
import type { SuiteRun } from '../suite-run.ts';

/** The number of unshrunk runs available to the search for the faulty function. */
const OTHER_RUN_COUNT = 4;
/** Reruns recognize a storm or livelock at this share of the exceeded limit. Correct code stays below it. */
const RERUN_SHARES: Record<keyof RunLimits, number> = { queue: 0.1, messages: 0.125, simultaneous: 0.05, events: 1 };

/** Runs one scenario against the submission, for any seed. */
export class ScenarioRunner implements RunRepeater {
  readonly scenario: Scenario;
  readonly host: MonitoredCodeHost;
  readonly firstSeed: number;
  readonly #options: ScenarioOptions;

  constructor(simulated: Simulated, suiteRun: SuiteRun, host: MonitoredCodeHost) {
    this.scenario = simulated.scenario;
    this.firstSeed = suiteRun.binding.options.firstSeed;
    this.host = host;
    this.#options = optionsOf(simulated, suiteRun);
  }

  /** Runs a seed. If `hasRepetition` and the run passes, also returns a repetition in separate module instances. */
  async run(seed: number, hasRepetition: boolean): Promise<SeedResult> {
    const run = await this.#simulate(seed);
    if (!hasRepetition || hasFailed(run)) return { run };
    return { run, again: await this.#simulate(seed, repetitionOf(run, this.host, this.#options)) };
  }

  async shrink(run: Run): Promise<Run | null> {
    const { seed, exceeded } = run;
    // Every attempt would run up to the limit again, and the result would be just as long.
    if (exceeded) return null;
    const { width } = this.host;
    const shortest = await shrinkRun(run, { run: (steps) => this.#replay(run, steps, this.#open), width });
    return (
      shortest ??
      shrinkFaults(run, generateRunConditions(this.scenario, seed), {
        run: (conditions) => this.#simulate(seed, { conditions }),
        width,
      })
    );
  }

  #replay({ seed, servers }: Run, steps: Schedule, open: OpenNode): Promise<Run> {
    const { start = {}, clockRates = {}, adversaries = {} } = this.scenario;
    return replay({
      seed,
      servers,
      clients: clientsOf(this.scenario),
      adversaries,
      clockRates,
      start,
      open,
      checkers: this.#options.checkers,
      schedule: steps,
    });
  }

  repeat(run: Run): PlayRun {
    const { seed, conditions, exceeded } = run;
    const usualLimit = exceeded?.kind === 'queue' ? defaultRunLimits.queue : (exceeded?.limit ?? 0);
    const limits = {
      ...this.#options.limits,
      ...(exceeded && { [exceeded.kind]: Math.min(exceeded.limit, usualLimit * RERUN_SHARES[exceeded.kind]) }),
    };
    return (open) =>
      conditions ? this.#simulate(seed, { open, conditions, limits }) : this.#replay(run, run.schedule, open);
  }

  async withOutput(run: Run): Promise<Run> {
    if (!this.host.isMuted || run.exceeded || isEndlessLoop(run.error?.fault)) return run;
    const again = await this.host.withOutput(() => this.repeat(run)(this.#open));
    return hasFailed(again) && again.trace.isLike(run.trace) ? again : run;
  }

  otherRuns({ seed, exceeded }: Run): readonly PlayRun[] {
    if (exceeded) return [];
    return Array.from({ length: OTHER_RUN_COUNT }, (_, i) => this.repeatSeed(seed + i));
  }

  repeatSeed(seed: number): PlayRun {
    return (open) => this.#simulate(seed, { open });
  }

  /** Discards the seed and returns true if the reference solution fails on it too. */
  discardIfReferenceFails({ seed }: Run, counted: CountedSeeds): Promise<boolean> {
    return counted.excuses(seed, (reference) => this.#simulate(seed, { open: (init) => reference.openNode(0, init) }));
  }

  /**
   * If the node combines several of the learner's solutions, returns the tasks for which substituting the reference
   * solution makes all runs pass.
   */
  findCulprits({ seed }: Run, count: number, discardedSeeds: ReadonlySet<number>): Promise<readonly string[]> {
    const others = Array.from({ length: count }, (_, i) => this.firstSeed + i).filter(
      (other) => other !== seed && !discardedSeeds.has(other),
    );
    const seeds = [seed, ...others];
    return culpritsIn(this.host, (tasks) => this.#allPass(seeds, tasks));
  }

  async #allPass(seeds: readonly number[], swapped: readonly string[]): Promise<boolean> {
    for (const seed of seeds)
      if (hasFailed(await this.#simulate(seed, { open: (init) => this.host.openNode(0, init, swapped) }))) return false;
    return true;
  }

  #simulate(
    seed: number,
    overrides: Partial<Pick<SimulationOptions, 'open' | 'conditions' | 'limits' | 'exchangeStates'>> = {},
  ): Promise<Run> {
    return runScenario({ seed, open: this.#open, ...this.#options, ...overrides });
  }

  readonly #open = (init: NodeInit): HostedNode | Promise<HostedNode> => this.host.openNode(0, init);
}
