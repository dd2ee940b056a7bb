import { isEndlessLoop } from '../harness/cluster/code-error.ts';
import type { CodeHost } from '../harness/cluster/code-host.ts';
import type { Run } from '../harness/cluster/simulation.ts';
import { extraCostOfRun } from '../harness/cluster/state-cost.ts';
import { InvariantError } from '../harness/kernel/invariant.ts';
import type { FailedRunCase, FailedSimulation, RepeatCase } from '../harness/suite/failed-case.ts';
import { countEvents, failureOfRun, isUnmetExpectation } from '../harness/suite/failed-run.ts';
import type { TranscriptHead } from '../harness/suite/outcome.ts';
import { isStrict, type Explainer, type RepeatTest } from '../harness/suite/suite-run/explainer.ts';
import type { CaseLog } from './counterexamples.ts';
import type { CauseSearchResult } from './cause/describe-cause.ts';
import { findCause } from './cause/find-cause.ts';
import { repeatRow } from './cause/repeat-row.ts';
import { repeatRun } from './cause/repeat-run.ts';
import type { Reproducer } from './cause/trials.ts';
import { describeDivergentRuns, describeDivergentWalk } from './describe-divergence.ts';
import { describeRun } from './describe-run.ts';
import { describeFailedRow } from './example/example.ts';
import type { Cause } from './findings.ts';
import { nodeFactoryOf } from '../harness/protocol/registry.ts';
import { renamerOf } from './example/digest-names.ts';
import { withExplanation, type Failure, type FailedOutcome } from './failure.ts';
import { HostTerminated, type TestFailure } from '../harness/suite/test-failure.ts';
import { withCaveat, withPendingCall } from './caveats.ts';
import { FailureTriage } from './failure-triage.ts';
import { breaksContract, runWithOutputChecks } from '../harness/suite/suite-run/malformed-output.ts';
import type { SuiteRunState } from '../harness/suite/suite-run/suite-run-state.ts';
import type { TestReporter } from '../harness/suite/suite-run/test-reporter.ts';
import { transcribeRun, type RunTranscript } from './run-transcript.ts';

/** A run with a higher extra cost takes seconds to repeat, and an explanation needs several repetitions. */
const EXTRA_COST_MAX = 150_000;

/** A failure with its description, and the means to search for its cause. */
interface DescribedCase {
  readonly failure: Failure;
  /** Without it, the search repeats the whole test. */
  readonly reproduce?: Reproducer | undefined;
  /** Runs that may fail in the same way. If the failing run was shrunk, the first is its original. */
  readonly otherRuns?: readonly Reproducer[];
  /** Whether recording the run would take many seconds, so that the failure gets no cause and no path. */
  readonly isTooCostly?: boolean;
}

/**
 * Explains each failed test of a suite: shrinks its run, describes it, and finds the faulty function. It logs the failure
 * in `cases`, from which the counterexample is later rerun with instrumented code.
 */
export class FailureExplainer implements Explainer {
  readonly #state: SuiteRunState;
  readonly #reporter: TestReporter;
  readonly #cases: CaseLog | undefined;
  readonly #triage: FailureTriage;

  constructor(state: SuiteRunState, reporter: TestReporter, cases: CaseLog | undefined) {
    this.#state = state;
    this.#reporter = reporter;
    this.#cases = cases;
    this.#triage = new FailureTriage(state, cases);
  }

  transcribe(run: Run, reported: TranscriptHead): RunTranscript {
    return transcribeRun(run, reported, this.#state.binding.options.traces === true);
  }

  async explain(thrown: TestFailure, repeatTest: RepeatTest): Promise<Failure> {
    const { binding, host, testName, standIns, needsOnlyVerdict } = this.#state;
    // A malformed output fails at its source only while outputs are checked.
    const withChecks = <T>(checked: CodeHost, run: () => Promise<T>): Promise<T> =>
      breaksContract(thrown.failure) ? runWithOutputChecks(checked, binding.contract, run) : run();
    const described = await withChecks(host, () => this.#describe(thrown));
    const rerun = described.reproduce ?? repeatWholeTest(repeatTest);
    const reproduce: Reproducer = (other) => withChecks(other, () => rerun(other));
    const failed = withCaveat(
      withPendingCall({ verdict: thrown.verdict, failure: described.failure }, host),
      host.caveat,
    );
    const { kind, culprits, isScript } = failed.failure;
    const isDiscarded = failed.verdict === 'fail' && kind !== 'row' && this.#triage.willBeRetried(culprits);
    if (isDiscarded || needsOnlyVerdict || described.isTooCostly) return failed.failure;
    // If the function is known to be wrongly async, a search would only mark correct lines.
    const isExplained = host.caveat?.function !== undefined;
    const found = isExplained || isScript ? undefined : await this.#findCause(failed, reproduce, described.otherRuns);
    const failure = { ...failed.failure, ...found };
    if (isReproducible(failed) && standIns.length === 0)
      this.#cases?.failedTests.push({
        name: testName,
        failure,
        reproduce,
        isExplained,
        ...this.#cases.priorityOf(testName),
      });
    return failure;
  }

  async #describe({ failure, failedCase }: TestFailure): Promise<DescribedCase> {
    switch (failedCase?.kind) {
      case undefined:
        return { failure };
      case 'custom':
        return { failure: failedCase.describe(failure) };
      case 'simulation':
        return this.#describeSimulation(failedCase);
      case 'run':
        return {
          failure: await this.#describeRun(failedCase),
          reproduce: failedCase.play && repeatRun(failedCase.play),
        };
      case 'row':
        return {
          failure: withExplanation(failure, describeFailedRow(failedCase, failure.got)),
          reproduce: failedCase.table && repeatRow(failedCase.row, failedCase.table.repeat),
        };
      case 'divergent-runs':
        return {
          failure: withExplanation(failure, describeDivergentRuns(failedCase.run, failedCase.repetition)),
          reproduce: repeatRun(failedCase.play),
        };
      case 'divergent-walk':
        return {
          failure: withExplanation(failure, describeDivergentWalk(failedCase.difference)),
          reproduce: repeatCalls(failedCase.repeat),
        };
      case 'divergent-rows':
        return { failure, reproduce: repeatCalls(failedCase.repeat) };
    }
  }

  async #describeSimulation(failedCase: FailedSimulation): Promise<DescribedCase> {
    const { run, origin, runner } = failedCase;
    const isDiscarded = !run.error && this.#triage.willBeRetried(origin.culprits);
    const shrunk = !isDiscarded && this.#triage.shouldShrink(isUnmetExpectation(run)) ? await runner.shrink(run) : null;
    // A stall keeps its length, and only loses faults.
    const shrunkFrom = shrunk && !isUnmetExpectation(shrunk) && { shrunkFrom: countEvents(run) };
    const shown = shrunk ?? run;
    return {
      failure: await this.#describeRun({
        ...failedCase,
        run: await runner.withOutput(shown),
        origin: { ...origin, ...shrunkFrom },
      }),
      reproduce: repeatRun(runner.repeat(shown)),
      otherRuns: runner.otherRuns(run).map(repeatRun),
      isTooCostly: extraCostOfRun(shown.trace.events) > EXTRA_COST_MAX,
    };
  }

  #describeRun(shown: FailedRunCase | FailedSimulation): Promise<Failure> {
    this.#reporter.transcript(shown.run, shown.origin, 'shown');
    const { failure } = failureOfRun(shown, this.#state.binding.part);
    return describeRun(failure, shown, (described) => this.#triage.mayReport(described));
  }

  async #findCause(
    { verdict, failure }: FailedOutcome,
    reproduce: Reproducer,
    otherRuns: readonly Reproducer[] = [],
  ): Promise<CauseSearchResult | undefined> {
    const { binding, trialHost, standIns, record } = this.#state;
    if (!trialHost || !this.#triage.shouldFindCause(failure)) return undefined;
    this.#reporter.verdict(verdict, failure);
    try {
      if (await trialHost.load(0)) return undefined;
      const functionGroups = nodeFactoryOf(binding.part).together;
      const found = await findCause(trialHost, reproduce, { functionGroups, otherRuns });
      if (!found || standIns.includes(found.cause.function)) return undefined;
      // If the test is built from the submission's results, the function that produced them may be at fault instead.
      const { isAlone, ...cause } = found.cause;
      // The reference may also pass such a test merely because it ignores results in another format.
      if (record.usesSubmissionResults && !isAlone && cause.did === undefined && !failure.error) return undefined;
      const named = withDigestNames(cause, failure);
      return { ...found, cause: { ...named, ...(!record.usesSubmissionResults && isAlone && { isAlone }) } };
    } catch (error) {
      if (isStrict() && error instanceof InvariantError) throw error;
      // Disable trials after a hang or crash, which could recur in every test.
      if (error instanceof HostTerminated) this.#state.trialHost = undefined;
      return undefined;
    }
  }
}

function repeatWholeTest(repeatTest: RepeatTest): Reproducer {
  return async (host) => {
    const thrown = await repeatTest(host);
    if (!thrown) return { steps: [] };
    const { verdict, failure } = thrown;
    return {
      steps: [],
      failure: `${verdict} ${failure.finding ?? ''} in ${failure.during ?? ''}`,
      isError: verdict === 'learner-error',
    };
  };
}

/** Hidden state has no outcome to compare. The calls are only recorded. */
function repeatCalls(repeat: RepeatCase): Reproducer {
  return (host) => repeat(host).then(() => ({ steps: [] }));
}

/** Gives a table's cause the names of its example. A run's names are chosen later, with its story. */
function withDigestNames(cause: Cause, { kind, valueNames }: Failure): Cause {
  if (kind !== 'row' || !valueNames) return cause;
  const rename = renamerOf(valueNames);
  const { event, did, should } = cause;
  return {
    ...cause,
    ...(event !== undefined && { event: rename(event) }),
    ...(did !== undefined && { did: rename(did) }),
    ...(should !== undefined && { should: rename(should) }),
  };
}

/** Whether rerunning the failure can show what the code did. */
function isReproducible({ verdict, failure }: FailedOutcome): boolean {
  const { kind, finding } = failure;
  return (
    (verdict === 'fail' || verdict === 'learner-error' || isEndlessLoop(failure)) &&
    kind !== 'load' &&
    finding !== 'NOT-WRITTEN'
  );
}
