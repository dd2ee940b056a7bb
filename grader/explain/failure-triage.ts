import { isEndlessLoop } from '../harness/cluster/code-error.ts';
import { isEqual } from '../harness/kernel/plain.ts';
import { mayBeSimplest, simplestFailure, type CaseLog } from './counterexamples.ts';
import type { Failure } from './failure.ts';
import { withCaveat } from './caveats.ts';
import type { SuiteRunState } from '../harness/suite/suite-run/suite-run-state.ts';

/** Searching a longer run for the faulty function takes about a second. */
const SHORT_RUN_EVENTS = 300;

/**
 * Decides which costly work the current test's failure deserves: shrinking its run, describing the run in full, and
 * searching for its cause, the faulty function. Many tests may fail, but a learner looks at only two failures:
 *
 * - the counterexample, which is the simplest failure and the one that the report explains;
 * - the first failing run of a cluster, which diagrams and `grade play` show.
 *
 * Later tests haven't run yet, so a failure is compared with the earlier ones, which `cases` records. Without
 * that record, any failure may be one of the two.
 */
export class FailureTriage {
  readonly #state: SuiteRunState;
  readonly #cases: CaseLog | undefined;

  constructor(state: SuiteRunState, cases: CaseLog | undefined) {
    this.#state = state;
    this.#cases = cases;
  }

  /**
   * Whether the runner will discard this failure, and repeat the test with fewer of the learner's solutions to earlier
   * tasks. `culprits` are the tasks whose code is blamed for the failure.
   */
  willBeRetried(culprits: readonly string[] = []): boolean {
    const { task, own: earlierSolutions = {} } = this.#state.binding;
    const usesEarlierSolutions = Object.keys(earlierSolutions).length > 0;
    const blamesOnlyThisTask = isEqual(culprits, [task]);
    return this.#cases !== undefined && usesEarlierSolutions && !blamesOnlyThisTask;
  }

  /** Whether to shrink the failing run now. Otherwise it is shrunk when it is replayed. */
  shouldShrink(isStall: boolean): boolean {
    const { untilFailure, withoutShrinking, shrinksAll, tell } = this.#state.binding.options;
    if (untilFailure || withoutShrinking || this.#state.needsOnlyVerdict) return false;
    const wantsTranscript = tell !== undefined;
    if (shrinksAll || wantsTranscript) return true;
    return this.#mayBecomeCounterexample({ isStall }) || this.#isFirstFailingRun();
  }

  /** Whether a report may show the failing run, which must then be described in full. */
  mayReport(failure: Failure): boolean {
    const { binding, needsOnlyVerdict } = this.#state;
    if (binding.options.withoutReport || needsOnlyVerdict) return false;
    const isStall = failure.stalledState !== undefined;
    if (this.shouldShrink(isStall)) return true;
    // A run that is not shrunk gets no search for its cause either, so it won't become any simpler.
    return this.#isSimplestSoFar(failure);
  }

  /** Whether to search for the faulty function. */
  shouldFindCause(failure: Failure): boolean {
    const { untilFailure, withoutCauses } = this.#state.binding.options;
    if (untilFailure || withoutCauses || !this.#canFindCause(failure)) return false;
    if (failure.kind === 'row' || this.#mayBecomeCounterexample({ isStall: false })) return true;
    const isShortRun = (failure.events ?? Infinity) <= SHORT_RUN_EVENTS;
    return isShortRun && this.#isFirstFailingRun();
  }

  /** The search repeats the failure many times, with the reference solution handling some of the calls. */
  #canFindCause(failure: Failure): boolean {
    if (failure.finding === 'NOT-WRITTEN' || isEndlessLoop(failure)) return false;
    // Data outside the state would carry over from one repetition to the next.
    if (failure.kind === 'divergence') return false;
    // If the model checker left no run to replay, each repetition would be a whole exploration.
    return failure.kind !== 'check' || failure.states === undefined;
  }

  /** Whether the failure could be simpler than all earlier ones, once it is shrunk and its cause is known. */
  #mayBecomeCounterexample({ isStall }: { readonly isStall: boolean }): boolean {
    const [{ task }, cases] = [this.#state.binding, this.#cases];
    if (!cases) return true;
    return mayBeSimplest(task, { isStall, ...cases.priorityOf(this.#state.testName) }, cases.failedTests);
  }

  /** Whether the failure, as it is now, is simpler than all earlier ones. */
  #isSimplestSoFar(described: Failure): boolean {
    const [{ task }, cases] = [this.#state.binding, this.#cases];
    if (!cases) return true;
    // A caveat can name the cause, and a failure with a known cause counts as simpler.
    const { failure } = withCaveat({ verdict: 'fail', failure: described }, this.#state.host.caveat);
    const current = { failure, ...cases.priorityOf(this.#state.testName) };
    return simplestFailure(task, [...cases.failedTests, current]) === current;
  }

  #isFirstFailingRun(): boolean {
    const earlierTests = this.#cases?.failedTests ?? [];
    return earlierTests.every(({ failure }) => failure.kind === 'row');
  }
}
