import { generateRunConditions, clientsOf } from '../cluster/circumstances.ts';
import { defaultRunLimits, type RunLimits } from '../cluster/cluster.ts';
import { isEndlessLoop } from '../cluster/code-error.ts';
import type { NodeInit, HostedNode, OpenNode } from '../cluster/hosted-node.ts';
import { replay } from '../cluster/replay.ts';
import type { Scenario } from '../cluster/scenario.ts';
import type { Schedule } from '../cluster/schedule.ts';
import { hasFailed, runScenario, type Run, type SimulationOptions } from '../cluster/simulation.ts';
import { storyOfDivergence, tellEvent } from '../../explain/story/key-events.ts';
import type { TraceEvent } from '../trace/events.ts';
import { withoutOutput } from '../../explain/transcript/clip-output.ts';
import { narrate, summarizeRun } from '../../explain/transcript/narrate.ts';
import type { Reproducer } from '../../explain/cause/trials.ts';
import { repeatRun } from '../../explain/cause/repeat-run.ts';
import { CountedSeeds } from './counted-seeds.ts';
import { culpritsIn } from './culprits.ts';
import { failWithRun, encodeTraceTail, isUnmetExpectation, laterCodeOf } from './failed-run.ts';
import type { CodeHost } from '../cluster/code-host.ts';
import type { RunSetup } from '../protocol/stage.ts';
import { HIDDEN_STATE_EXPLANATION } from './hidden-state-explanation.ts';
import { HITS_MAX, toReach } from './hit-counts.ts';
import type { SeedResult, Simulated } from './lookahead.ts';
import { takeMeasurements, type Measure } from './measure.ts';
import type { MonitoredCodeHost } from './monitored-code-host.ts';
import type { PassedRun } from './outcome.ts';
import { isRepeated, optionsOf, planSeeds, repetitionOf, type ScenarioOptions } from './plan-seeds.ts';
import type { Session } from './session.ts';
import { TestFailure } from './test-failure.ts';
import { summarizePass } from './shared-runs.ts';
import { shrinkFaults, shrinkRun } from './shrink-run.ts';

export type { Simulated };

export interface Measured extends Simulated {
  /** Makes the runs a measurement for the task's scorecard. They follow the test's verdict, and can't change it. */
  readonly measures?: readonly Measure[];
}

/** The number of unshrunk runs available to the search for the faulty function. */
const OTHER_RUN_COUNT = 4;
/** Reruns recognize a storm or livelock at this share of the exceeded limit. Correct code stays below it. */
const RERUN_SHARES: Record<keyof RunLimits, number> = { queue: 0.1, messages: 0.125, simultaneous: 0.05, events: 1 };

/** Creates `simulate`, which runs a scenario with many seeds and fails at the first violation. */
export function defineSimulate(session: Session) {
  return async ({ measures, ...simulated }: Measured): Promise<void> => {
    if (!measures) return runSeeds(session, simulated);
    const simulate = (host: CodeHost, seed: number): Promise<Run> =>
      runScenario({ ...optionsOf(simulated, session), seed, open: (init) => host.openNode(0, init) });
    session.record.measurers.push((submission, reference) =>
      takeMeasurements({ measures, seeds: simulated.seeds, simulate }, submission, reference),
    );
  };
}

/** Creates `simulateAll`, which simulates several scenarios in sequence. */
export function defineSimulateAll(session: Session) {
  return async ({
    scenarios,
    ...simulated
  }: Omit<Simulated, 'scenario'> & { readonly scenarios: readonly Scenario[] }): Promise<void> => {
    for (const scenario of scenarios) await runSeeds(session, { ...simulated, scenario });
  };
}

/** Creates `traces`, which works like `simulate` and also returns the runs' traces. */
export function defineTraces(session: Session) {
  return async function traces(simulated: Simulated): Promise<readonly (readonly TraceEvent[])[]> {
    // Later scenarios may be built from these traces, so they can't be listed.
    if (session.listedScenarios) throw new Error("No traces exist while a test's scenarios are listed.");
    const all: (readonly TraceEvent[])[] = [];
    await runSeeds(session, simulated, ({ trace }) => all.push(trace.events));
    return all;
  };
}

async function runSeeds(session: Session, simulated: Simulated, onRun?: (run: Run) => void): Promise<void> {
  const { scenario, seeds } = simulated;
  const { options, submissionFile } = session.binding;
  if (options.onlyScripts && !scenario.script?.length && !scenario.reactions) return;
  if (options.onlySearches && !scenario.search) return;
  const passedSeeds = session.isInGeneratedCase ? undefined : session.record.addScenario(scenario.name);
  // Later scenarios are built from the runs that `onRun` receives.
  if (passedSeeds && !onRun && !session.testRunner.selectsScenario(scenario.name)) return;
  if (session.listedScenarios) return void session.listedScenarios.push(simulated);
  const count = options.seeds ?? seeds;
  const { runIndex, lookahead } = session;
  let done = 0;
  let unreached = options.checkSituationsWith?.includes(submissionFile) ? (scenario.situations ?? []) : [];
  // Load three separate copies (instances) of the submission. Ordinary runs use instance 0.
  const host = await session.loader.loadSubmission([0, 1, 2]);
  host.during = scenario.name;
  const simulation = new ScenarioRunner(simulated, session, host);
  if (options.countsHits && !onRun && !session.isInGeneratedCase) return countHits(session, simulation, count);
  const counted = new CountedSeeds(session, scenario.name, count);
  await lookahead?.begin(simulated, (scenarios) => planSeeds(scenarios, session, runIndex));
  const recordPass = (seed: number, { events, reach, hash }: PassedRun): void => {
    passedSeeds?.add(seed);
    if (hash !== undefined) session.record.addHash(hash);
    session.record.addRun(events, reach);
    session.reporter.progress(++done, count);
  };
  for (const seed of counted) {
    const index = runIndex + seed - options.firstSeed;
    const shared = onRun ? undefined : await session.takeSharedRun({ index, scenarioName: scenario.name, seed });
    if (shared) {
      recordPass(seed, shared);
      continue;
    }
    const { run, again } = (await lookahead?.take(seed)) ?? (await simulation.run(seed, isRepeated(options, index)));
    session.reporter.transcript(run, { during: scenario.name, seed: run.seed }, 'whole');
    if (hasFailed(run) && (await simulation.discardIfReferenceFails(run, counted))) continue;
    if (hasFailed(run)) {
      const culprits = options.untilFailure ? [] : await simulation.findCulprits(run, count, counted.excused);
      const isDiscarded = !run.error && session.triage.willBeRetried(culprits);
      const shrunk =
        !isDiscarded && session.triage.shouldShrink(isUnmetExpectation(run)) ? await simulation.shrink(run) : null;
      session.localizer.setReproducer(simulation.reproducerOf(shrunk ?? run), simulation.otherRuns(run));
      session.localizer.skipExplanationIfCostly(shrunk ?? run);
      const shown = await simulation.withOutput(shrunk ?? run);
      await failWithRun(session, shrunk ? run : shown, shrunk && shown, {
        during: scenario.name,
        tags: scenario.tags,
        stage: stageOf(simulated, run.seed),
        culprits,
      });
    }
    if (again && !run.trace.isLike(again.trace)) {
      session.localizer.setReproducer(simulation.repeatSeed(seed));
      throw hiddenStateFailure(run, again, scenario);
    }
    recordPass(run.seed, summarizePass({ run, ...(again && { again }) }));
    unreached = unreached.filter(({ isReached }) => !isReached(run.trace.events));
    onRun?.(run);
  }
  for (const { text } of unreached)
    session.record.suiteProblems.push(
      `the scenario “${scenario.name}” passes without reaching “${text}”. Make it wait for the events that it assumes.`,
    );
}

async function countHits(session: Session, simulation: ScenarioRunner, seeds: number): Promise<void> {
  const count = { runs: 0, hits: 0, events: 0 };
  while (count.runs < seeds && count.hits < HITS_MAX) {
    const { run } = await simulation.run(simulation.firstSeed + count.runs++, false);
    if (hasFailed(run)) count.hits++;
    else count.events += run.handled;
    session.reporter.progress(count.runs, seeds);
  }
  session.record.addReach(toReach(simulation.scenario.name, count));
}

/** Returns the configuration needed to replay a run. */
function stageOf({ scenario, checkers }: Simulated, seed: number): RunSetup {
  const { servers, clients = 0, adversaries = {}, clockRates = {}, start = {} } = scenario;
  return { seed, servers, clients, adversaries, clockRates, start, checkers };
}

/** Runs one scenario against the submission, for any seed. */
class ScenarioRunner {
  readonly scenario: Scenario;
  readonly host: MonitoredCodeHost;
  readonly firstSeed: number;
  readonly #options: ScenarioOptions;

  constructor(simulated: Simulated, session: Session, host: MonitoredCodeHost) {
    this.scenario = simulated.scenario;
    this.firstSeed = session.binding.options.firstSeed;
    this.host = host;
    this.#options = optionsOf(simulated, session);
  }

  /** Runs a seed. If `hasRepetition` and the run passes, also returns a repetition in separate module instances. */
  async run(seed: number, hasRepetition: boolean): Promise<SeedResult> {
    const run = await this.#simulate(seed);
    if (!hasRepetition || hasFailed(run)) return { run };
    return { run, again: await this.#simulate(seed, repetitionOf(run, this.host, this.#options)) };
  }

  /** Minimizes a failing run, or returns null if that is not possible. */
  async shrink(run: Run): Promise<Run | null> {
    const { seed, ceiling } = run;
    // Every attempt would run up to the limit again, and the result would be just as long.
    if (ceiling) return null;
    const { width } = this.host;
    const shortest = await shrinkRun(run, { run: (steps) => this.#replay(run, steps, this.#open), width });
    return (
      shortest ??
      shrinkFaults(run, generateRunConditions(this.scenario, seed), {
        run: (circumstances) => this.#simulate(seed, { circumstances }),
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

  /** Returns a reproducer of a failing run, for the search for the faulty function. */
  reproducerOf(run: Run): Reproducer {
    const { seed, circumstances, ceiling } = run;
    const usualLimit = ceiling?.ceiling === 'queue' ? defaultRunLimits.queue : (ceiling?.limit ?? 0);
    const limits = {
      ...this.#options.ceilings,
      ...(ceiling && { [ceiling.ceiling]: Math.min(ceiling.limit, usualLimit * RERUN_SHARES[ceiling.ceiling]) }),
    };
    return repeatRun((open) =>
      circumstances
        ? this.#simulate(seed, { open, circumstances, ceilings: limits })
        : this.#replay(run, run.schedule, open),
    );
  }

  /** Repeats a failing run if its prints may have been dropped, unless that would be slow. */
  async withOutput(run: Run): Promise<Run> {
    if (!this.host.isMuted || run.ceiling || isEndlessLoop(run.error?.fault)) return run;
    const { run: again } = await this.host.withOutput(() => this.reproducerOf(run)(this.host));
    return again && hasFailed(again) && again.trace.isLike(run.trace) ? again : run;
  }

  /** Returns reproducers of the unshrunk scenario for this seed and the next few, unless they would be too long. */
  otherRuns({ seed, ceiling }: Run): readonly Reproducer[] {
    if (ceiling) return [];
    return Array.from({ length: OTHER_RUN_COUNT }, (_, i) => this.repeatSeed(seed + i));
  }

  repeatSeed(seed: number): Reproducer {
    return repeatRun((open) => this.#simulate(seed, { open }));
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
    return culpritsIn(this.host, (task) => this.#allPass(seeds, task));
  }

  async #allPass(seeds: readonly number[], swapped: string): Promise<boolean> {
    for (const seed of seeds)
      if (hasFailed(await this.#simulate(seed, { open: (init) => this.host.openNode(0, init, swapped) }))) return false;
    return true;
  }

  #simulate(
    seed: number,
    overrides: Partial<Pick<SimulationOptions, 'open' | 'circumstances' | 'ceilings' | 'exchangeStates'>> = {},
  ): Promise<Run> {
    return runScenario({ seed, open: this.#open, ...this.#options, ...overrides });
  }

  readonly #open = (init: NodeInit): HostedNode | Promise<HostedNode> => this.host.openNode(0, init);
}

/** Describes where a run and its repetition in separate module instances differ. */
function hiddenStateFailure(run: Run, repetition: Run, scenario: Scenario): TestFailure {
  const at = run.trace.events.findIndex(
    (event, i) => describeEvent(event) !== describeEvent(repetition.trace.events[i]),
  );
  return new TestFailure('learner-error', {
    during: scenario.name,
    seed: run.seed,
    servers: run.servers.length,
    events: run.handled,
    summary: `The same seed gave a different run when the grader repeated it with a fresh copy of your code. ${HIDDEN_STATE_EXPLANATION}`,
    finding: 'G-HIDDEN-STATE',
    ...(at >= 0 && contrastRuns(run, repetition, at)),
    schedule: summarizeRun(run.trace.events.slice(0, at + 1), 12),
    ...(at > 0 && storyOfDivergence(run.trace.events.slice(0, at + 1))),
    ...laterCodeOf(run.trace.events.slice(0, at + 1), { kind: 'divergence', repeated: repetition.trace.events[at] }),
    trace: encodeTraceTail(run.trace.events.slice(0, at + 1)),
  });
}

/** Tells the event at which two runs differ. Falls back to the transcript's notation if the sentences are equal. */
function contrastRuns(run: Run, repetition: Run, at: number): Record<'expected' | 'got', string> {
  const [expected, got] = [run, repetition].map(({ trace }) => tellEvent(trace.events, at));
  return expected !== undefined && got !== undefined && expected !== got
    ? { expected, got }
    : { expected: describeEvent(run.trace.events[at]), got: describeEvent(repetition.trace.events[at]) };
}

function describeEvent(event: Run['trace']['events'][number] | undefined): string {
  return event ? `${event.at} ms ${event.kind} ${narrate(withoutOutput(event)).join('; ')}` : 'the run had ended';
}
