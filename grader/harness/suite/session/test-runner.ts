import type { CodeHost } from '../../cluster/code-host.ts';
import { takeOutput } from '../../cluster/console/output.ts';
import { takeGuardViolation } from '../../cluster/guard.ts';
import type { Reproducer } from '../../localize/cause/trials.ts';
import { learnerFilesOf } from '../binding.ts';
import { EarlyChecker, type Rerun } from '../early-check.ts';
import { installHangReporter } from '../hang-report.ts';
import type { Failure, Measurement } from '../outcome.ts';
import type { Row } from '../row.ts';
import { TestFailure } from '../test-failure.ts';
import type { CaseRunner } from './case-runner.ts';
import { toGraderError } from './failed-outcome.ts';
import type { FailureLocalizer } from './failure-localizer.ts';
import type { SessionState, StateOverrides } from './session-state.ts';
import { TestRecord } from './test-record.ts';
import type { TestReporter } from './test-reporter.ts';

type TestBody = () => Promise<void>;

/** Takes each test from its start to its result: the body, the early check, and then localization or measurements. */
export class TestRunner {
  readonly #state: SessionState;
  readonly #caseRunner: CaseRunner;
  readonly #reporter: TestReporter;
  readonly #localizer: FailureLocalizer;
  readonly #earlyChecker: EarlyChecker;
  #hasFailedTest = false;

  constructor(state: SessionState, caseRunner: CaseRunner, reporter: TestReporter, localizer: FailureLocalizer) {
    this.#state = state;
    this.#caseRunner = caseRunner;
    this.#reporter = reporter;
    this.#localizer = localizer;
    this.#earlyChecker = new EarlyChecker(state.binding);
  }

  register(titleOrName: string, body: TestBody): void {
    const { binding, testNames } = this.#state;
    const name = binding.nameOf?.(titleOrName) ?? titleOrName;
    testNames.push(name);
    binding.register(
      name,
      () => this.#run(name, () => this.#caseRunner.run(body)),
      () => this.#warmUp(body),
    );
  }

  /** In a partly written file, credits the functions that these rows call. */
  recordPassedTable(rows: readonly Row[]): void {
    const { binding, isRerun, testName } = this.#state;
    if (binding.partlyWritten && !isRerun) this.#earlyChecker.recordPassedTable(testName, rows);
  }

  async #run(name: string, body: TestBody): Promise<void> {
    const state = this.#state;
    state.beginTest(name);
    installHangReporter(() => state.host.describePendingCall(), learnerFilesOf(state.binding));
    // Discard what an earlier test left behind.
    takeGuardViolation();
    takeOutput();
    this.#reporter.start();
    try {
      await body();
    } catch (error) {
      await this.#endFailed(body, error);
      throw error;
    }
    await this.#checkEarly(body);
    const output = state.host.printed;
    const measurements = await this.#measure();
    this.#reporter.end({ verdict: 'pass', ...(output.length > 0 && { output }) }, measurements);
  }

  async #endFailed(body: TestBody, error: unknown): Promise<void> {
    this.#hasFailedTest = true;
    if (!(error instanceof TestFailure)) return this.#reporter.end(toGraderError(error));
    await this.#checkEarly(body, error.failure);
    this.#reporter.end(await this.#localizer.localize(error, this.#reproducerOf(body)));
  }

  async #checkEarly(body: TestBody, failure?: Failure): Promise<void> {
    const { trialHost, standIns } = this.#state;
    if (!trialHost || standIns.length > 0 || !this.#earlyChecker.isUseful(failure)) return;
    this.#reporter.verdict(failure ? 'fail' : 'pass', failure);
    const rerun: Rerun = async (binding, host) => (await this.#rerun(body, host, { binding }))?.failure;
    const check = await this.#earlyChecker.check(trialHost, rerun, failure).catch(() => undefined);
    if (check) this.#reporter.earlyCheck(check);
  }

  async #measure(): Promise<readonly Measurement[]> {
    const { binding, record, host, referenceHost } = this.#state;
    const { untilFailure, onlyScripts, tell } = binding.options;
    // Only the report of a solved task shows measurements.
    if (this.#hasFailedTest || binding.isReference || untilFailure || onlyScripts || tell) return [];
    if (record.measurers.length === 0) return [];
    this.#reporter.verdict('pass');
    const measurements: Measurement[] = [];
    for (const measurer of record.measurers) measurements.push(...(await measurer(host, referenceHost)));
    return measurements;
  }

  /** Warms the JIT using the reference. The submission is not loaded, because it may still change. */
  async #warmUp(body: TestBody): Promise<void> {
    const { referenceHost } = this.#state;
    if (referenceHost) await this.#rerun(body, referenceHost, { isRerun: true });
  }

  #reproducerOf(body: TestBody): Reproducer {
    return async (host) => {
      const thrown = await this.#rerun(body, host, { isRerun: true });
      if (!thrown) return { steps: [] };
      const { verdict, failure } = thrown;
      return {
        steps: [],
        failure: `${verdict} ${failure.finding ?? ''} in ${failure.during ?? ''}`,
        isError: verdict === 'learner-error',
      };
    };
  }

  /** Runs the body on another host without changing the test's record. Returns its failure, if any. */
  async #rerun(body: TestBody, host: CodeHost, overrides: StateOverrides): Promise<TestFailure | undefined> {
    const state = this.#state;
    try {
      await state.withOverrides({ ...overrides, host: state.monitor(host), record: new TestRecord() }, body);
      return undefined;
    } catch (thrown) {
      if (thrown instanceof TestFailure) return thrown;
      throw thrown;
    }
  }
}
