import type { CodeHost } from '../../cluster/code-host.ts';
import { takeOutput } from '../../cluster/console/output.ts';
import { takeGuardViolation } from '../../cluster/guard.ts';
import { InvariantError } from '../../kernel/invariant.ts';
import { learnerFilesOf, type SharedTests } from '../binding.ts';
import { installHangReporter } from '../hang-report.ts';
import { Lookahead, type Simulated } from '../lookahead.ts';
import type { EndLine, Measurement } from '../outcome.ts';
import { planSeeds } from '../plan-seeds.ts';
import { matchesScenario } from '../scenario-query.ts';
import { runBackwards } from '../shared-runs.ts';
import { SuiteError } from '../suite-error.ts';
import { TestFailure, HostTerminated, RowCheckError } from '../test-failure.ts';
import type { CaseRunner } from './case-runner.ts';
import { isStrict, type Explainer } from './explainer.ts';
import type { SuiteRunState } from './suite-run-state.ts';
import { TestRecord } from './test-record.ts';
import type { TestReporter, TestOutcome } from './test-reporter.ts';

type TestBody = () => Promise<void>;

/** Takes each test from its start to its result: the body, and then its explanation or measurements. */
export class TestRunner {
  readonly #state: SuiteRunState;
  readonly #caseRunner: CaseRunner;
  readonly #reporter: TestReporter;
  readonly #explainer: Explainer;
  #hasFailedTest = false;

  constructor(state: SuiteRunState, caseRunner: CaseRunner, reporter: TestReporter, explainer: Explainer) {
    this.#state = state;
    this.#caseRunner = caseRunner;
    this.#reporter = reporter;
    this.#explainer = explainer;
  }

  register(titleOrName: string, body: TestBody): void {
    const { binding } = this.#state;
    const name = binding.nameOf?.(titleOrName) ?? titleOrName;
    binding.register(
      name,
      async () => {
        if (binding.sharing?.isSpeculative && !(await this.#speculate(name, body, binding.sharing))) return;
        await this.#run(name, () => this.#caseRunner.run(() => this.#runWithLookahead(body)));
      },
      () => this.#warmUp(body),
    );
  }

  /** Whether the current test runs this scenario. With `--scenario`, also declares it, so that a typo can be reported. */
  selectsScenario(name: string): boolean {
    const { binding, record, testName } = this.#state;
    const { query, test = testName } = binding.options.scenario ?? {};
    if (query === undefined || test !== testName) return true;
    record.cases.push({ kind: 'scenario', name });
    return matchesScenario(query, name);
  }

  /** Shares the test's runs, and then returns whether this process should also take the test as a whole. */
  async #speculate(name: string, body: TestBody, sharing: SharedTests): Promise<boolean> {
    const state = this.#state;
    if (state.sharesRuns) {
      state.beginTest(name);
      await runBackwards(name, [...planSeeds(await this.#listScenarios(body), state, 0)], state.host, sharing);
    }
    return sharing.claimTest(name);
  }

  async #run(name: string, body: TestBody): Promise<void> {
    const state = this.#state;
    state.beginTest(name);
    installHangReporter(() => state.host.describePendingCall(), learnerFilesOf(state.binding));
    // Discard what an earlier test left behind.
    takeGuardViolation();
    takeOutput();
    this.#reporter.start();
    const known = await state.binding.sharing?.takeResult(name);
    if (known) return this.#adopt(known);
    try {
      await body();
    } catch (error) {
      await this.#endFailed(body, error);
      throw error;
    }
    const output = state.host.printed;
    const measurements = await this.#measure();
    this.#reporter.end({ verdict: 'pass', ...(output.length > 0 && { output }) }, measurements);
  }

  /** Ends the test with another process's result, as if it had run here. */
  #adopt({ measurements, ...result }: EndLine): void {
    this.#hasFailedTest ||= result.verdict !== 'pass';
    this.#state.hasFlooded ||= result.failure?.finding === 'MESSAGE-STORM';
    this.#state.binding.emit({ ...result, ...(measurements && !this.#hasFailedTest && { measurements }) });
  }

  async #runWithLookahead(body: TestBody): Promise<void> {
    const { host, allowsEarlyRuns } = this.#state;
    if (host.width === 1 || !allowsEarlyRuns) return body();
    const lookahead = new Lookahead(host, () => this.#listScenarios(body), this.#hasFailedTest);
    try {
      await this.#state.withOverrides({ lookahead }, body);
    } finally {
      await lookahead.cancel();
    }
  }

  async #listScenarios(body: TestBody): Promise<Simulated[]> {
    const listedScenarios: Simulated[] = [];
    await this.#state
      .withOverrides({ isRerun: true, record: new TestRecord(), listedScenarios }, body)
      .catch(() => undefined);
    return listedScenarios;
  }

  async #endFailed(body: TestBody, error: unknown): Promise<void> {
    this.#hasFailedTest = true;
    if (!(error instanceof TestFailure)) return this.#reporter.end(toGraderError(error));
    this.#reporter.end(await this.#explain(error, body));
    this.#state.hasFlooded ||= error.failure.finding === 'MESSAGE-STORM';
  }

  /** The boundary between deciding and explaining. If the explanation fails, the verdict stands with its bare facts. */
  async #explain(thrown: TestFailure, body: TestBody): Promise<TestOutcome> {
    const { verdict, failure } = thrown;
    try {
      return { verdict, failure: await this.#explainer.explain(thrown, (host) => this.#rerun(body, host)) };
    } catch (error) {
      return isStrict() && !(error instanceof HostTerminated) ? toGraderError(error) : { verdict, failure };
    }
  }

  async #measure(): Promise<readonly Measurement[]> {
    const { binding, record, host, referenceHost } = this.#state;
    const { untilFailure, onlyScripts, tell } = binding.options;
    // Only the report of a solved task shows measurements. A speculative process can't know which tests fail first.
    const isUnsolved = this.#hasFailedTest && !binding.sharing?.isSpeculative;
    if (isUnsolved || binding.isReference || untilFailure || onlyScripts || tell) return [];
    if (record.measurers.length === 0) return [];
    this.#reporter.verdict('pass');
    const measurements: Measurement[] = [];
    for (const measurer of record.measurers) measurements.push(...(await measurer(host, referenceHost)));
    return measurements;
  }

  /** Warms the JIT using the reference. The submission is not loaded, because it may still change. */
  async #warmUp(body: TestBody): Promise<void> {
    const { referenceHost } = this.#state;
    if (referenceHost) await this.#rerun(body, referenceHost);
  }

  /** Runs the body on another host without changing the test's record. Returns its failure, if any. */
  async #rerun(body: TestBody, host: CodeHost): Promise<TestFailure | undefined> {
    const state = this.#state;
    try {
      await state.withOverrides({ isRerun: true, host: state.monitor(host), record: new TestRecord() }, body);
      return undefined;
    } catch (thrown) {
      if (thrown instanceof TestFailure) return thrown;
      throw thrown;
    }
  }
}

/** Describes an error that the suite or the harness has thrown. */
function toGraderError(thrown: unknown): TestOutcome {
  const [error, place] = thrown instanceof RowCheckError ? [thrown.cause, ` in the row “${thrown.row}”`] : [thrown, ''];
  if (error instanceof SuiteError) return graderError(`The hidden suite has a mistake${place}: ${error.message}`);
  const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
  const culprit = error instanceof InvariantError ? 'grader' : 'hidden suite';
  return graderError(`The ${culprit} itself failed${place}: ${text}`);
}

function graderError(summary: string): TestOutcome {
  return { verdict: 'grader-error', failure: { kind: 'abort', summary } };
}
