import { describedBy } from '../../explain/failure.ts';
import type { Scenario } from '../../harness/cluster/scenario.ts';
import { hasFailed, runScenario, type Run } from '../../harness/cluster/simulation.ts';
import { failureOfRun } from '../../harness/suite/failed-run.ts';
import type { RowFacts } from '../../harness/suite/failure-facts.ts';
import type { Rule } from '../../harness/trace/checker.ts';
import { summarizeRun } from '../../explain/transcript/narrate.ts';
import { reachOf } from '../../harness/suite/reach.ts';
import { CountedSeeds } from '../../harness/suite/verbs/counted-seeds.ts';
import { runAttack, goals } from './lone-attack.ts';
import { checkersNamed } from '../../harness/protocol/registry.ts';
import { victimFactory } from './factory.ts';
import type { CodeHost } from '../../harness/cluster/code-host.ts';
import type { SuiteRun } from '../../harness/suite/suite-run.ts';
import { TestFailure, failureOfFault } from '../../harness/suite/test-failure.ts';
import { messageOf, splitProblem, type CheckResult, type Problem } from '../../harness/suite/problem.ts';
import { wrong } from '../../harness/trace/wrong-fact.ts';

/**
 * A scenario in which all nodes run the reference solutions, and the submission's Byzantine wrapper (its "shell")
 * tampers with the faulty node's messages.
 */
export interface ToleranceCase {
  readonly scenario: Scenario;
  readonly rule: Rule;
  readonly seeds: number;
}

/** A scenario in which the wrapper must cause a violation of the property `breaks`. */
export interface ViolationCase extends ToleranceCase {
  readonly breaks: keyof typeof goals;
}

/** Signatures can't be forged, and PBFT stays safe with one faulty replica of four. */
const pbftInvariants = ['UNFORGED', 'NO-EQUIV', 'PREP-AGREE', 'BFT-AGREE', 'EXECUTION'];

/** Returns a callback that reports progress. Call it after each run whose seed is not discarded. */
function createProgressReporter(suiteRun: SuiteRun, all: readonly ToleranceCase[]): () => void {
  const total = all.reduce((sum, { seeds }) => sum + (suiteRun.binding.options.seeds ?? seeds), 0);
  let done = 0;
  return () => suiteRun.reporter.progress(++done, total);
}

export function defineExpectViolation(suiteRun: SuiteRun) {
  /**
   * Requires every scenario to violate its property, and reports each run that doesn't. A seed is discarded ("excused")
   * if the reference wrapper causes no violation on it either. All nodes share one loaded copy of the submission,
   * number 0.
   */
  return async function expectViolation(cases: readonly ViolationCase[]): Promise<void> {
    const host = await suiteRun.loader.loadSubmission([0]);
    const { seeds: seedsOverride } = suiteRun.binding.options;
    const reportProgress = createProgressReporter(suiteRun, cases);
    const failed: {
      readonly name: string;
      readonly problem: Problem | string;
      readonly run: Run;
      readonly rule: Rule;
      readonly faulty: string | undefined;
    }[] = [];
    for (const { scenario, breaks, rule, seeds } of cases) {
      host.during = scenario.name;
      const seedSource = new CountedSeeds(suiteRun, scenario.name, seedsOverride ?? seeds);
      for (const seed of seedSource) {
        const { victim } = goals[breaks];
        const runOn = (codeHost: CodeHost): Promise<Run> =>
          runAttack({ scenario, goal: breaks, seed, stack: `${victim} in its own shell` }, (init) =>
            codeHost.openNode(0, init),
          );
        const run = await runOn(host);
        suiteRun.reporter.transcript(run, { during: scenario.name, seed }, 'whole');
        suiteRun.record.addRun(run.handled, {
          ...reachOf(run.trace.events),
          ...(run.broken && { 'lies believed': 1 }),
        });
        // An error on the faulty node comes from the submission's wrapper.
        if (run.error && run.error.node in (scenario.adversaries ?? {}))
          throw failureOfFault(
            run.error.fault,
            { kind: 'check', during: scenario.name, rule, seed, servers: run.servers.length },
            run.error.output,
          );
        const problem = explainMissingViolation(run, breaks);
        if (
          problem !== undefined &&
          (await seedSource.excuses(
            seed,
            runOn,
            (referenceRun) => explainMissingViolation(referenceRun, breaks) !== undefined,
          ))
        )
          continue;
        reportProgress();
        if (problem !== undefined)
          failed.push({ name: scenario.name, problem, run, rule, faulty: Object.keys(scenario.adversaries ?? {})[0] });
        else suiteRun.record.addHash(run.trace.hash());
      }
    }
    const [first] = failed;
    if (!first) return;
    const { run, rule, name, problem, faulty } = first;
    suiteRun.reporter.transcript(run, { during: name, seed: run.seed }, 'shown');
    const rows = failed.map((one) => ({ name: one.name, ...splitProblem(one.problem) }));
    const facts: RowFacts = {
      kind: 'row',
      during: name,
      rule,
      summary: `The Byzantine behaviour did not cause the expected violation: ${messageOf(problem)}.`,
      rows,
      wrong: { ...wrong.result(), ...(faulty && { node: faulty }) },
      seed: run.seed,
      servers: run.servers.length,
    };
    throw new TestFailure(
      'fail',
      facts,
      describedBy(() => ({ eventLog: summarizeRun(run.trace.events, 60) })),
    );
  };
}

function explainMissingViolation({ error, exceeded, broken }: Run, breaks: string): CheckResult {
  if (error)
    return {
      kind: 'malformed-message',
      message: `${error.node} stopped with an error, probably because of a malformed message: ${error.fault.summary}`,
    };
  if (exceeded) return 'the run exceeded the limit on messages or events';
  return broken ? undefined : `${breaks} still holds among the correct nodes`;
}

export function defineExpectTolerance(suiteRun: SuiteRun) {
  /** Requires PBFT to tolerate the wrapper in every scenario, and the wrapper to forge no signatures. */
  return async function expectTolerance(cases: readonly ToleranceCase[]): Promise<void> {
    const host = await suiteRun.loader.loadSubmission([0]);
    const { options } = suiteRun.binding;
    const reportProgress = createProgressReporter(suiteRun, cases);
    for (const { scenario, seeds } of cases) {
      host.during = scenario.name;
      const seedSource = new CountedSeeds(suiteRun, scenario.name, options.seeds ?? seeds);
      for (const seed of seedSource) {
        const runOn = (codeHost: CodeHost): Promise<Run> =>
          runScenario({
            scenario,
            seed,
            open: (init) => codeHost.openNode(0, { ...init, stack: 'pbft in its own shell' }),
            protocol: victimFactory('pbft').view,
            checkers: checkersNamed(pbftInvariants),
          });
        const run = await runOn(host);
        suiteRun.reporter.transcript(run, { during: scenario.name, seed: run.seed }, 'whole');
        if (hasFailed(run) && (await seedSource.excuses(seed, runOn))) continue;
        reportProgress();
        if (hasFailed(run))
          throw failureOfRun(
            { kind: 'run', run, origin: { during: scenario.name, seed: run.seed } },
            suiteRun.binding.part,
          );
        suiteRun.record.addRun(run.handled, { ...reachOf(run.trace.events), 'runs of PBFT with a liar': 1 });
        suiteRun.record.addHash(run.trace.hash());
      }
    }
  };
}
