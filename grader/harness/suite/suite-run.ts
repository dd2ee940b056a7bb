import type { SuiteBinding } from './binding.ts';
import type { Lookahead, RunId, Simulated } from './lookahead.ts';
import type { PassedRun } from './outcome.ts';
import { PaceChooser } from './pace.ts';
import { CaseRunner } from './suite-run/case-runner.ts';
import { CodeLoader } from './suite-run/code-loader.ts';
import type { Explainer } from './suite-run/explainer.ts';
import { SuiteRunState, type SuiteHosts } from './suite-run/suite-run-state.ts';
import type { TestRecord } from './suite-run/test-record.ts';
import { TestReporter } from './suite-run/test-reporter.ts';
import { TestRunner } from './suite-run/test-runner.ts';

/** Gives `table`, `simulate` and the other test functions what they need to run one suite file on one submission. */
export class SuiteRun {
  readonly loader: CodeLoader;
  readonly reporter: TestReporter;
  readonly caseRunner: CaseRunner;
  readonly testRunner: TestRunner;
  readonly paceChooser = new PaceChooser();
  readonly #state: SuiteRunState;

  constructor(
    binding: SuiteBinding,
    hosts: SuiteHosts,
    createExplainer: (state: SuiteRunState, reporter: TestReporter) => Explainer,
  ) {
    const state = new SuiteRunState(binding, hosts);
    this.#state = state;
    this.loader = new CodeLoader(state, hosts.onTrial);
    this.reporter = new TestReporter(state, (run, reported) => explainer.transcribe(run, reported));
    const explainer: Explainer = createExplainer(state, this.reporter);
    this.caseRunner = new CaseRunner(state, this.paceChooser);
    this.testRunner = new TestRunner(state, this.caseRunner, this.reporter, explainer);
  }

  /** Declares a hidden test by the title or the name of its entry in `task.json`. */
  readonly test = (titleOrName: string, body: () => Promise<void>): void => this.testRunner.register(titleOrName, body);

  get binding(): SuiteBinding {
    return this.#state.binding;
  }

  /** The current test's record. Each test and each rerun has its own. */
  get record(): TestRecord {
    return this.#state.record;
  }

  /**
   * The number of completed runs in the current test, which selects the runs that are checked for determinism. A
   * generated case uses its seed instead, so that the selection doesn't depend on earlier cases.
   */
  get runIndex(): number {
    return this.#state.caseSeed ?? this.record.runs;
  }

  get needsOnlyVerdict(): boolean {
    return this.#state.needsOnlyVerdict;
  }

  get hasFlooded(): boolean {
    return this.#state.hasFlooded;
  }

  /** Whether the code has printed anything in the current test, or has done something that the task doesn't support. */
  get hasRemarks(): boolean {
    return this.#state.host.hasRemarks;
  }

  /** Undefined if the coming runs may use other code or seeds than the test began with. */
  get lookahead(): Lookahead | undefined {
    const { lookahead, isRerun, standIns } = this.#state;
    return isRerun || this.isInGeneratedCase || standIns.length > 0 ? undefined : lookahead;
  }

  /** Returns a run that has passed in another process, or undefined if this process must do it. */
  async takeSharedRun(run: RunId): Promise<PassedRun | undefined> {
    const { binding, testName, sharesRuns } = this.#state;
    return sharesRuns ? binding.sharing?.takeRun(testName, run) : undefined;
  }

  /** Whether scenarios are listed for the lookahead, which begins only after the test's leading tables have passed. */
  get skipsLeadingTables(): boolean {
    return this.#state.lookahead !== undefined && this.listedScenarios?.length === 0;
  }

  /** If defined, a test function must add its scenarios here instead of running them. */
  get listedScenarios(): Simulated[] | undefined {
    return this.isInGeneratedCase ? undefined : this.#state.listedScenarios;
  }

  /** Whether the test is repeated for feedback. It must then stop at its first failure, whose path is that of the last call. */
  get isRerun(): boolean {
    return this.#state.isRerun;
  }

  get isInGeneratedCase(): boolean {
    return this.#state.caseSeed !== undefined;
  }
}
