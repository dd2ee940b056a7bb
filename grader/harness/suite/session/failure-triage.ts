import { isEndlessLoop } from '../../cluster/code-error.ts';
import { isEqual } from '../../kernel/plain.ts';
import { mayBeSimplest, simplestFailure } from '../../../explain/counterexamples.ts';
import type { Failure } from '../outcome.ts';
import { withCaveat } from './failed-outcome.ts';
import type { SessionState } from './session-state.ts';

/** Searching a longer run for the faulty function takes about a second. */
const SHORT_RUN_EVENTS = 300;

/**
 * Decides which costly work the current test's failure deserves: shrinking its run, describing the run in full, and
 * searching for its cause, the faulty function. Many tests may fail, but a learner looks at only two failures:
 *
 * - the counterexample, which is the simplest failure and the one that the report explains;
 * - the first failing run of a cluster, which diagrams and `grade play` show.
 *
 * Later tests haven't run yet, so a failure is compared with the earlier ones, which `binding.cases` records. Without
 * that record, any failure may be one of the two.
 */
export class FailureTriage {
  readonly #state: SessionState;

  constructor(state: SessionState) {
    this.#state = state;
  }

  /** Whether no report will explain the current test's failure. */
  get needsOnlyVerdict(): boolean {
    const { binding, testName } = this.#state;
    return binding.cases?.needsOnlyVerdict?.(testName) ?? false;
  }

  /**
   * Whether the runner will discard this failure, and repeat the test with fewer of the learner's solutions to earlier
   * tasks. `culprits` are the tasks whose code is blamed for the failure.
   */
  willBeRetried(culprits: readonly string[] = []): boolean {
    const { task, cases, own: earlierSolutions = {} } = this.#state.binding;
    const usesEarlierSolutions = Object.keys(earlierSolutions).length > 0;
    const blamesOnlyThisTask = isEqual(culprits, [task]);
    return cases !== undefined && usesEarlierSolutions && !blamesOnlyThisTask;
  }

  /** Whether to shrink the failing run now. Otherwise it is shrunk when it is replayed. */
  shouldShrink(isStall: boolean): boolean {
    const { untilFailure, withoutShrinking, shrinksAll, tell } = this.#state.binding.options;
    if (untilFailure || withoutShrinking || this.needsOnlyVerdict) return false;
    const wantsTranscript = tell !== undefined;
    if (shrinksAll || wantsTranscript) return true;
    return this.#mayBecomeCounterexample({ isStall }) || this.#isFirstFailingRun();
  }

  /** Whether a report may show the failing run, which must then be described in full. */
  mayReport(facts: Partial<Failure>): boolean {
    const { binding, isRerun } = this.#state;
    if (isRerun || binding.options.withoutReport || this.needsOnlyVerdict) return false;
    const isStall = facts.stalledState !== undefined;
    if (this.shouldShrink(isStall)) return true;
    // A run that is not shrunk gets no search for its cause either, so it won't become any simpler.
    return this.#isSimplestSoFar(facts);
  }

  /** Whether to search for the faulty function. */
  shouldFindCause(failure: Failure): boolean {
    const { untilFailure, withoutCauses } = this.#state.binding.options;
    if (untilFailure || withoutCauses || !this.#canFindCause(failure)) return false;
    if (isTableFailure(failure) || this.#mayBecomeCounterexample({ isStall: false })) return true;
    const isShortRun = (failure.events ?? Infinity) <= SHORT_RUN_EVENTS;
    return isShortRun && this.#isFirstFailingRun();
  }

  /** The search repeats the failure many times, with the reference solution handling some of the calls. */
  #canFindCause(failure: Failure): boolean {
    if (failure.finding === 'NOT-WRITTEN' || isEndlessLoop(failure)) return false;
    // Data outside the state would carry over from one repetition to the next.
    if (failure.finding === 'G-HIDDEN-STATE') return false;
    // If the model checker left no run to replay, each repetition would be a whole exploration.
    const isFromModelChecker = failure.states !== undefined;
    return !isFromModelChecker || this.#state.reproduce !== undefined;
  }

  /** Whether the failure could be simpler than all earlier ones, once it is shrunk and its cause is known. */
  #mayBecomeCounterexample({ isStall }: { readonly isStall: boolean }): boolean {
    const { task, cases } = this.#state.binding;
    if (!cases) return true;
    return mayBeSimplest(task, { isStall, ...cases.priorityOf(this.#state.testName) }, cases.failedTests);
  }

  /** Whether the failure, as it is now, is simpler than all earlier ones. */
  #isSimplestSoFar(facts: Partial<Failure>): boolean {
    const { task, cases } = this.#state.binding;
    if (!cases) return true;
    // A caveat can name the cause, and a failure with a known cause counts as simpler.
    const { failure } = withCaveat({ verdict: 'fail', failure: { summary: '', ...facts } }, this.#state.host.caveat);
    const current = { failure, ...cases.priorityOf(this.#state.testName) };
    return simplestFailure(task, [...cases.failedTests, current]) === current;
  }

  #isFirstFailingRun(): boolean {
    const earlierTests = this.#state.binding.cases?.failedTests ?? [];
    return earlierTests.every(({ failure }) => isTableFailure(failure));
  }
}

/** Whether rows of a table have failed, rather than a run of a cluster. */
function isTableFailure({ rows }: { readonly rows?: unknown }): boolean {
  return rows !== undefined;
}
