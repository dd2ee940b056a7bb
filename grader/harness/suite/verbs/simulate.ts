import type { CodeHost } from '../../cluster/code-host.ts';
import type { Scenario } from '../../cluster/scenario.ts';
import { hasFailed, runScenario, type Run } from '../../cluster/simulation.ts';
import type { RunSetup } from '../../protocol/run-setup.ts';
import type { TraceEvent } from '../../trace/events.ts';
import { CountedSeeds } from './counted-seeds.ts';
import { failureOfRun, HIDDEN_STATE_EXPLANATION } from '../failed-run.ts';
import type { Simulated } from '../lookahead.ts';
import { takeMeasurements, type Measure } from './measure.ts';
import type { PassedRun } from '../outcome.ts';
import { isRepeated, optionsOf, planSeeds } from '../plan-seeds.ts';
import { HITS_MAX, toReach } from '../reach.ts';
import { ScenarioRunner } from './scenario-runner.ts';
import { summarizePass } from '../shared-runs.ts';
import type { SuiteRun } from '../suite-run.ts';
import { TestFailure } from '../test-failure.ts';

export type { Simulated };

export interface Measured extends Simulated {
  /** Makes the runs a measurement for the task's scorecard. They follow the test's verdict, and can't change it. */
  readonly measures?: readonly Measure[];
}

/** Creates `simulate`, which runs a scenario with many seeds and fails at the first violation. */
export function defineSimulate(suiteRun: SuiteRun) {
  return async ({ measures, ...simulated }: Measured): Promise<void> => {
    if (!measures) return runSeeds(suiteRun, simulated);
    const simulate = (host: CodeHost, seed: number): Promise<Run> =>
      runScenario({ ...optionsOf(simulated, suiteRun), seed, open: (init) => host.openNode(0, init) });
    suiteRun.record.measurers.push((submission, reference) =>
      takeMeasurements({ measures, seeds: simulated.seeds, simulate }, submission, reference),
    );
  };
}

/** Creates `simulateAll`, which simulates several scenarios in sequence. */
export function defineSimulateAll(suiteRun: SuiteRun) {
  return async ({
    scenarios,
    ...simulated
  }: Omit<Simulated, 'scenario'> & { readonly scenarios: readonly Scenario[] }): Promise<void> => {
    for (const scenario of scenarios) await runSeeds(suiteRun, { ...simulated, scenario });
  };
}

/** Creates `traces`, which works like `simulate` and also returns the runs' traces. */
export function defineTraces(suiteRun: SuiteRun) {
  return async function traces(simulated: Simulated): Promise<readonly (readonly TraceEvent[])[]> {
    // Later scenarios may be built from these traces, so they can't be listed.
    if (suiteRun.listedScenarios) throw new Error("No traces exist while a test's scenarios are listed.");
    const all: (readonly TraceEvent[])[] = [];
    await runSeeds(suiteRun, simulated, ({ trace }) => all.push(trace.events));
    return all;
  };
}

async function runSeeds(suiteRun: SuiteRun, simulated: Simulated, onRun?: (run: Run) => void): Promise<void> {
  const { scenario, seeds } = simulated;
  const { options } = suiteRun.binding;
  if (options.onlyScripts && !scenario.script?.length && !scenario.reactions) return;
  if (options.onlySearches && !scenario.search) return;
  const passedSeeds = suiteRun.isInGeneratedCase ? undefined : suiteRun.record.addScenario(scenario.name);
  // Later scenarios are built from the runs that `onRun` receives.
  if (passedSeeds && !onRun && !suiteRun.testRunner.selectsScenario(scenario.name)) return;
  if (suiteRun.listedScenarios) return void suiteRun.listedScenarios.push(simulated);
  const count = options.seeds ?? seeds;
  const { runIndex, lookahead } = suiteRun;
  let done = 0;
  let unreached = options.checksSituations ? (scenario.situations ?? []) : [];
  // Load three separate copies (instances) of the submission. Ordinary runs use instance 0.
  const host = await suiteRun.loader.loadSubmission([0, 1, 2]);
  host.during = scenario.name;
  const simulation = new ScenarioRunner(simulated, suiteRun, host);
  if (options.countsHits && !onRun && !suiteRun.isInGeneratedCase) return countHits(suiteRun, simulation, count);
  const counted = new CountedSeeds(suiteRun, scenario.name, count);
  await lookahead?.begin(simulated, (scenarios) => planSeeds(scenarios, suiteRun, runIndex));
  const recordPass = (seed: number, { events, reach, hash }: PassedRun): void => {
    passedSeeds?.add(seed);
    if (hash !== undefined) suiteRun.record.addHash(hash);
    suiteRun.record.addRun(events, reach);
    suiteRun.reporter.progress(++done, count);
  };
  for (const seed of counted) {
    const index = runIndex + seed - options.firstSeed;
    const shared = onRun ? undefined : await suiteRun.takeSharedRun({ index, scenarioName: scenario.name, seed });
    if (shared) {
      recordPass(seed, shared);
      continue;
    }
    const { run, again } = (await lookahead?.take(seed)) ?? (await simulation.run(seed, isRepeated(options, index)));
    suiteRun.reporter.transcript(run, { during: scenario.name, seed: run.seed }, 'whole');
    if (hasFailed(run) && (await simulation.discardIfReferenceFails(run, counted))) continue;
    if (hasFailed(run)) {
      const culprits = options.untilFailure ? [] : await simulation.findCulprits(run, count, counted.excused);
      const { name: during, tags } = scenario;
      const origin = {
        during,
        ...(tags && { tags }),
        seed: run.seed,
        runSetup: runSetupOf(simulated, run.seed),
        culprits,
      };
      throw failureOfRun({ kind: 'simulation', run, origin, runner: simulation }, suiteRun.binding.part);
    }
    if (again && !run.trace.isLike(again.trace)) throw hiddenStateFailure(run, again, simulation);
    recordPass(run.seed, summarizePass({ run, ...(again && { again }) }));
    unreached = unreached.filter(({ isReached }) => !isReached(run.trace.events));
    onRun?.(run);
  }
  for (const { text } of unreached)
    suiteRun.record.suiteProblems.push(
      `the scenario “${scenario.name}” passes without reaching “${text}”. Make it wait for the events that it assumes.`,
    );
}

async function countHits(suiteRun: SuiteRun, simulation: ScenarioRunner, seeds: number): Promise<void> {
  const count = { runs: 0, hits: 0, events: 0 };
  while (count.runs < seeds && count.hits < HITS_MAX) {
    const { run } = await simulation.run(simulation.firstSeed + count.runs++, false);
    if (hasFailed(run)) count.hits++;
    else count.events += run.handled;
    suiteRun.reporter.progress(count.runs, seeds);
  }
  suiteRun.record.addReach(toReach(simulation.scenario.name, count));
}

/** Returns the configuration needed to replay a run. */
function runSetupOf({ scenario, checkers }: Simulated, seed: number): RunSetup {
  const { servers, clients = 0, adversaries = {}, clockRates = {}, start = {} } = scenario;
  return { seed, servers, clients, adversaries, clockRates, start, checkers };
}

function hiddenStateFailure(run: Run, repetition: Run, simulation: ScenarioRunner): TestFailure {
  return new TestFailure(
    'learner-error',
    {
      kind: 'divergence',
      during: simulation.scenario.name,
      seed: run.seed,
      servers: run.servers.length,
      events: run.handled,
      summary: `The same seed gave a different run when the grader repeated it with a fresh copy of your code. ${HIDDEN_STATE_EXPLANATION}`,
      finding: 'G-HIDDEN-STATE',
    },
    { kind: 'divergent-runs', run, repetition, play: simulation.repeatSeed(run.seed) },
  );
}
