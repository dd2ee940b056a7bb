import { isEndlessLoop } from '../../cluster/code-error.ts';
import type { Run } from '../../cluster/simulation.ts';
import { extraCostOfRun } from '../../cluster/state-cost.ts';
import { InvariantError } from '../../kernel/invariant.ts';
import { isStrict } from '../../../explain/attempt.ts';
import type { CauseSearchResult } from '../../../explain/cause/describe-cause.ts';
import { findCause } from '../../../explain/cause/find-cause.ts';
import type { Reproducer } from '../../../explain/cause/trials.ts';
import type { Cause } from '../../../explain/findings.ts';
import { nodeFactoryOf } from '../../protocol/registry.ts';
import { renamerOf } from '../digest-names.ts';
import type { Failure } from '../outcome.ts';
import { HostTerminated } from '../test-failure.ts';
import { withCaveat, withPendingCall, type FailedOutcome } from './failed-outcome.ts';
import type { FailureTriage } from './failure-triage.ts';
import { breaksContract, runWithOutputChecks } from './malformed-output.ts';
import type { SessionState } from './session-state.ts';
import type { TestReporter } from './test-reporter.ts';

/** A run with a higher extra cost takes seconds to repeat, and an explanation needs several repetitions. */
const EXTRA_COST_MAX = 150_000;

/** Finds the function that made a test fail, and logs the failures that are later rerun with instrumented code. */
export class FailureLocalizer {
  readonly #state: SessionState;
  readonly #reporter: TestReporter;
  readonly #triage: FailureTriage;

  constructor(state: SessionState, reporter: TestReporter, triage: FailureTriage) {
    this.#state = state;
    this.#reporter = reporter;
    this.#triage = triage;
  }

  /**
   * Registers how the search for the faulty function can reproduce the imminent failure. `otherRuns` may fail in the
   * same way. Without this, the search reruns the whole test.
   */
  setReproducer(reproduce: Reproducer, otherRuns: readonly Reproducer[] = []): void {
    this.#state.reproduce = reproduce;
    this.#state.otherRuns = otherRuns;
  }

  /** Leaves the imminent failure without a cause and a path, if recording this run would take many seconds. */
  skipExplanationIfCostly({ trace }: Run): void {
    this.#state.isTooCostly = extraCostOfRun(trace.events) > EXTRA_COST_MAX;
  }

  /** Logs the current test's failure and returns it, with its cause if one is found. */
  async localize(thrown: FailedOutcome, rerunTest: Reproducer): Promise<FailedOutcome> {
    const { binding, host, testName, standIns, reproduce: rerun = rerunTest } = this.#state;
    const reproduce: Reproducer = breaksContract(thrown.failure)
      ? (other) => runWithOutputChecks(other, binding.contract, () => rerun(other))
      : rerun;
    const failed = withCaveat(withPendingCall(thrown, host), host.caveat);
    // If the function is known to be wrongly async, a search would only mark correct lines.
    const isExplained = host.caveat?.function !== undefined;
    const { rows, culprits } = failed.failure;
    const isDiscarded = failed.verdict === 'fail' && !rows && this.#triage.willBeRetried(culprits);
    if (isDiscarded || this.#triage.needsOnlyVerdict || this.#state.isTooCostly) return failed;
    const mayHaveCause = !isExplained && !failed.failure.isScript;
    const failure = { ...failed.failure, ...(mayHaveCause && (await this.#findCause(failed, reproduce))) };
    const priority = binding.cases?.priorityOf(testName);
    if (isReproducible(failed) && standIns.length === 0)
      binding.cases?.failedTests.push({ name: testName, failure, reproduce, isExplained, ...priority });
    return { verdict: failed.verdict, failure };
  }

  async #findCause({ verdict, failure }: FailedOutcome, reproduce: Reproducer): Promise<CauseSearchResult | undefined> {
    const { binding, trialHost, otherRuns, standIns, record } = this.#state;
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

/** Gives a table's cause the names of its example. A run's names are chosen later, with its story. */
function withDigestNames(cause: Cause, { rows, valueNames }: Failure): Cause {
  if (!rows || !valueNames) return cause;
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
  const { finding, atLoad } = failure;
  return (
    (verdict === 'fail' || verdict === 'learner-error' || isEndlessLoop(failure)) &&
    !atLoad &&
    finding !== 'NOT-WRITTEN'
  );
}
