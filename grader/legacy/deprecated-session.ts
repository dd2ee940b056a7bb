import type { CodeHost, Instance } from '../harness/cluster/code-host.ts';
import type { Fault } from '../harness/cluster/code-error.ts';
import type { Run } from '../harness/cluster/simulation.ts';
import type { Reproducer } from '../harness/localize/cause/trials.ts';
import type { LoggedRow, LoggedRun } from '../harness/localize/case-log.ts';
import type { SuiteOptions } from '../harness/suite/binding.ts';
import type { MonitoredCodeHost } from '../harness/suite/monitored-code-host.ts';
import type { DeclaredCase, Failure, Reach, RunTranscript, SuiteFault } from '../harness/suite/outcome.ts';
import type { Row } from '../harness/suite/row.ts';
import { failWithFault, type TestFailure } from '../harness/suite/test-failure.ts';
import type { CaseRunner } from '../harness/suite/session/case-runner.ts';
import type { CodeLoader } from '../harness/suite/session/code-loader.ts';
import type { FailureLocalizer } from '../harness/suite/session/failure-localizer.ts';
import type { FailureTriage } from '../harness/suite/session/failure-triage.ts';
import type { SessionHosts } from '../harness/suite/session/session-state.ts';
import type { Measurer, TestRecord } from '../harness/suite/session/test-record.ts';
import type { TestReporter } from '../harness/suite/session/test-reporter.ts';
import type { TestRunner } from '../harness/suite/session/test-runner.ts';

/** Earlier forms of the constructor's second argument. */
export type DeprecatedHosts = CodeHost | (Omit<SessionHosts, 'submissionHost'> & { readonly holder: CodeHost });

export function normalizeHosts(hosts: SessionHosts | DeprecatedHosts): SessionHosts {
  if ('load' in hosts) return { submissionHost: hosts };
  return 'holder' in hosts ? { ...hosts, submissionHost: hosts.holder } : hosts;
}

/** The released members of `Session` that have moved, kept for third-party protocols. */
export abstract class DeprecatedSession {
  abstract readonly loader: CodeLoader;
  abstract readonly reporter: TestReporter;
  abstract readonly triage: FailureTriage;
  abstract readonly localizer: FailureLocalizer;
  abstract readonly caseRunner: CaseRunner;
  abstract readonly testRunner: TestRunner;
  abstract readonly record: TestRecord;
  abstract readonly runIndex: number;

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
