import type { Fault } from '../cluster/code-error.ts';
import type { CodeHost, Instance } from '../cluster/code-host.ts';
import type { Run } from '../cluster/simulation.ts';
import type { LoggedRow, LoggedRun } from '../localize/case-log.ts';
import type { Reproducer } from '../localize/cause/trials.ts';
import type { SuiteBinding, SuiteOptions } from './binding.ts';
import type { Lookahead, RunId, Simulated } from './lookahead.ts';
import type { MonitoredCodeHost } from './monitored-code-host.ts';
import type { DeclaredCase, Failure, Reach, RunTranscript, SuiteFault, PassedRun } from './outcome.ts';
import { PaceChooser } from './pace.ts';
import type { Row } from './row.ts';
import { CaseRunner } from './session/case-runner.ts';
import { CodeLoader } from './session/code-loader.ts';
import { FailureLocalizer } from './session/failure-localizer.ts';
import { FailureTriage } from './session/failure-triage.ts';
import { SessionState, type SessionHosts } from './session/session-state.ts';
import type { Measurer, TestRecord } from './session/test-record.ts';
import { TestReporter } from './session/test-reporter.ts';
import { TestRunner } from './session/test-runner.ts';
import { failWithFault, type TestFailure } from './test-failure.ts';

// Third-party protocols import these from here.
export { failWithFault, HostTerminated, TestFailure } from './test-failure.ts';

/** Earlier forms of the constructor's second argument. */
type DeprecatedHosts = CodeHost | (Omit<SessionHosts, 'submissionHost'> & { readonly holder: CodeHost });

function normalizeHosts(hosts: SessionHosts | DeprecatedHosts): SessionHosts {
  if ('load' in hosts) return { submissionHost: hosts };
  return 'holder' in hosts ? { ...hosts, submissionHost: hosts.holder } : hosts;
}

/** Gives `table`, `simulate` and the other test functions what they need to run one suite file on one submission. */
export class Session {
  readonly loader: CodeLoader;
  readonly reporter: TestReporter;
  readonly triage: FailureTriage;
  readonly localizer: FailureLocalizer;
  readonly caseRunner: CaseRunner;
  readonly testRunner: TestRunner;
  readonly paceChooser = new PaceChooser();
  readonly #state: SessionState;

  constructor(binding: SuiteBinding, givenHosts: SessionHosts | DeprecatedHosts) {
    const hosts = normalizeHosts(givenHosts);
    const state = new SessionState(binding, hosts);
    this.#state = state;
    this.loader = new CodeLoader(state, hosts.onTrial);
    this.reporter = new TestReporter(state);
    this.triage = new FailureTriage(state);
    this.localizer = new FailureLocalizer(state, this.reporter, this.triage);
    this.caseRunner = new CaseRunner(state, this.paceChooser);
    this.testRunner = new TestRunner(state, this.caseRunner, this.reporter, this.localizer);
  }

  /** Declares a hidden test by the title or the name of its entry in `task.json`. */
  readonly test = (titleOrName: string, body: () => Promise<void>): void => this.testRunner.register(titleOrName, body);

  get binding(): SuiteBinding {
    return this.#state.binding;
  }

  set binding(binding: SuiteBinding) {
    this.#state.binding = binding;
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

  // A course's own test functions receive the same session, so it keeps the released names of its members.

  /** @deprecated Use `loader.loadSubmission`. */
  holding(instances: readonly Instance[]): Promise<MonitoredCodeHost> {
    return this.loader.loadSubmission(instances);
  }

  /** @deprecated Use `loader.loadReference`. */
  holdingReference(): Promise<CodeHost | undefined> {
    return this.loader.loadReference();
  }

  /** @deprecated Use `localizer.setReproducer`. */
  canRepeat(reproduce: Reproducer, otherRuns: readonly Reproducer[] = []): void {
    this.localizer.setReproducer(reproduce, otherRuns);
  }

  /** @deprecated Has no effect. */
  logRow(_row: Omit<LoggedRow, 'test'>): void {}

  /** @deprecated Has no effect. */
  logPassedRun(_run: LoggedRun): void {}

  /** @deprecated Use `caseRunner.runGenerated`. */
  runCase(seed: number, body: () => Promise<unknown>, overrides: Partial<SuiteOptions> = {}): Promise<void> {
    return this.caseRunner.runGenerated(seed, body, overrides);
  }

  /** @deprecated Use `caseRunner.tryGenerated`. */
  attemptCase(
    seed: number,
    body: () => Promise<unknown>,
    code: 'submission' | 'reference',
  ): Promise<TestFailure | undefined> {
    return this.caseRunner.tryGenerated(seed, body, code);
  }

  /** @deprecated Has no effect. */
  recordPassedTable(_rows: readonly Row[]): void {}

  /** @deprecated Use `reporter.progress`. */
  alive(done: number, of?: number): void {
    this.reporter.progress(done, of);
  }

  /** @deprecated Use `reporter.transcript`. */
  tell(run: Run, label: Pick<RunTranscript, 'during' | 'seed'>, kind: 'shown' | 'whole'): void {
    this.reporter.transcript(run, label, kind);
  }

  /** @deprecated Use `reporter.customTranscript`. */
  tellAll(run: () => RunTranscript): void {
    this.reporter.customTranscript(run);
  }

  /** @deprecated Use `record.addRun`. */
  count(events: number, reach: Reach): void {
    this.record.addRun(events, reach);
  }

  /** @deprecated Use `record.addHash`. */
  seal(hash: string): void {
    this.record.addHash(hash);
  }

  /** @deprecated Use `record.discardedRuns.push`. */
  disregard(fault: SuiteFault): void {
    this.record.discardedRuns.push(fault);
  }

  /** @deprecated Use `record.suiteProblems.push`. */
  reportSuiteProblem(problem: string): void {
    this.record.suiteProblems.push(problem);
  }

  /** @deprecated Use `record.cases.push`. */
  declareCase(declared: DeclaredCase): void {
    this.record.cases.push(declared);
  }

  /** @deprecated Use `record.measurers.push`. */
  measureAfterPass(measurer: Measurer): void {
    this.record.measurers.push(measurer);
  }

  /** @deprecated Set `record.usesSubmissionResults`. */
  goOnFromAnswers(): void {
    this.record.usesSubmissionResults = true;
  }

  /** @deprecated Use `failWithFault`. */
  blame(fault: Fault, details?: Partial<Failure>, output?: readonly string[]): never {
    failWithFault(fault, details, output);
  }

  /** @deprecated Use `runIndex`. */
  get runs(): number {
    return this.runIndex;
  }

  /** @deprecated Use `triage.shouldShrink`. */
  get shouldShrink(): boolean {
    return this.triage.shouldShrink(false);
  }
}
