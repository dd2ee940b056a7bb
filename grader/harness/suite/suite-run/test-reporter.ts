import type { Run } from '../../cluster/simulation.ts';
import type { FailureFacts } from '../failure-facts.ts';
import type { Measurement, TranscriptHead, TestVerdict } from '../outcome.ts';
import { scenarioQueryFor } from '../scenario-query.ts';
import type { Explainer } from './explainer.ts';
import type { SuiteRunState } from './suite-run-state.ts';

export interface TestOutcome {
  readonly verdict: TestVerdict;
  readonly failure?: FailureFacts;
  readonly output?: readonly string[];
}

/** Emits the current test's progress, transcripts and result. */
export class TestReporter {
  readonly #state: SuiteRunState;
  readonly #transcribe: Explainer['transcribe'];

  constructor(state: SuiteRunState, transcribe: Explainer['transcribe']) {
    this.#state = state;
    this.#transcribe = transcribe;
  }

  start(): void {
    this.#state.binding.emit({ kind: 'start', test: this.#state.testName });
  }

  /** Emits a heartbeat. `of` is the total, if known. */
  progress(done: number, of?: number): void {
    const { binding, testName, isRerun } = this.#state;
    if (!isRerun) binding.emit({ kind: 'alive', test: testName, done, ...(of !== undefined && { of }) });
  }

  /**
   * Emits a run's transcript if the `tell` option equals `kind`: `shown` for the reported failure, `whole` for every
   * run.
   */
  transcript(run: Run, { during, seed }: Pick<TranscriptHead, 'during' | 'seed'>, kind: 'shown' | 'whole'): void {
    if (this.#state.binding.options.tell !== kind || this.#state.isRerun) return;
    const { trace } = run;
    const reported = {
      during,
      ...(seed !== undefined && { seed }),
      events: trace.events.length,
      hash: trace.hash(),
      lines: [],
    };
    this.#emitTranscript(this.#transcribe(run, reported));
  }

  /** Emits a custom transcript if transcripts of all runs were requested. */
  customTranscript(run: () => TranscriptHead): void {
    if (this.#state.binding.options.tell === 'whole' && !this.#state.isRerun) this.#emitTranscript(run());
  }

  #emitTranscript(run: TranscriptHead): void {
    this.#state.binding.emit({ kind: 'transcript', test: this.#state.testName, run });
  }

  #withScenario(failure: FailureFacts): FailureFacts {
    if (failure.during === undefined) return failure;
    const scenario = scenarioQueryFor(failure, this.#state.record);
    return scenario === undefined ? failure : { ...failure, scenario };
  }

  /** Emits the verdict ahead of `end`. Call it before running the submission again, because that may hang or crash. */
  verdict(verdict: TestVerdict, failure?: FailureFacts): void {
    this.#state.binding.emit({
      kind: 'ended',
      test: this.#state.testName,
      verdict,
      ...(failure && { failure: this.#withScenario(failure) }),
    });
  }

  end({ verdict, failure, output }: TestOutcome, measurements: readonly Measurement[] = []): void {
    const { binding, host, record, testName } = this.#state;
    const { reach, runs, events, hash, discardedRuns, suiteProblems, cases } = record;
    // The functions that ran before the stub was reached may have printed in any row.
    if (failure?.finding === 'NOT-WRITTEN' && host.printed.length > 0) failure = { ...failure, output: host.printed };
    binding.emit({
      kind: 'end',
      test: testName,
      verdict,
      ...(failure && { failure: this.#withScenario(failure) }),
      ...(output && { output }),
      reach,
      runs,
      events,
      ...(hash !== '' && { hash }),
      ...(discardedRuns.length > 0 && { suiteFaults: discardedRuns }),
      ...(suiteProblems.length > 0 && { suiteProblems }),
      ...(cases.length > 0 && { cases }),
      ...(measurements.length > 0 && { measurements }),
    });
  }
}
