import type { Run } from '../../cluster/simulation.ts';
import { encode } from '../../kernel/codec.ts';
import { condenseTrace } from '../../../explain/transcript/condense-trace.ts';
import { transcriptOf } from '../../../explain/transcript/transcript.ts';
import type { Failure, Measurement, RunTranscript, TestVerdict } from '../outcome.ts';
import { endingOf } from '../run-ending.ts';
import { scenarioQueryFor } from '../scenario-query.ts';
import type { SessionState } from './session-state.ts';

interface TestOutcome {
  readonly verdict: TestVerdict;
  readonly failure?: Failure;
  readonly output?: readonly string[];
}

/** Emits the current test's progress, transcripts and result. */
export class TestReporter {
  readonly #state: SessionState;

  constructor(state: SessionState) {
    this.#state = state;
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
  transcript(run: Run, { during, seed }: Pick<RunTranscript, 'during' | 'seed'>, kind: 'shown' | 'whole'): void {
    const { tell, traces } = this.#state.binding.options;
    if (tell !== kind || this.#state.isRerun) return;
    const { trace } = run;
    const ending = endingOf(run);
    this.#emitTranscript({
      during,
      ...(seed !== undefined && { seed }),
      events: trace.events.length,
      hash: trace.hash(),
      lines: [],
      entries: transcriptOf(trace.events),
      story: condenseTrace(trace.events.slice(0, run.broken?.step), run.error),
      ...(ending && { ending }),
      ...(traces && { trace: encode(trace.events) }),
    });
  }

  /** Emits a custom transcript if transcripts of all runs were requested. */
  customTranscript(run: () => RunTranscript): void {
    if (this.#state.binding.options.tell === 'whole' && !this.#state.isRerun) this.#emitTranscript(run());
  }

  #emitTranscript(run: RunTranscript): void {
    this.#state.binding.emit({ kind: 'told', test: this.#state.testName, run });
  }

  #withScenario(failure: Failure): Failure {
    const scenario = scenarioQueryFor(failure, this.#state.record);
    return scenario === undefined ? failure : { ...failure, scenario };
  }

  /** Emits the verdict ahead of `end`. Call it before running the submission again, because that may hang or crash. */
  verdict(verdict: TestVerdict, failure?: Failure): void {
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
