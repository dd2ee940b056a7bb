import { currentBreakpoint } from '../cluster/calls.ts';
import { takeOutput } from '../cluster/console/output.ts';
import { isEndlessLoop, type Fault } from '../cluster/fault.ts';
import { takeGuardViolation } from '../cluster/guard.ts';
import type { Caveat } from '../cluster/hosted-node.ts';
import type { Run } from '../cluster/simulation.ts';
import { encode } from '../kernel/codec.ts';
import { digestOf } from '../trace/trace.ts';
import { condenseTrace } from '../transcript/scenes.ts';
import { formatTranscript } from '../transcript/transcript.ts';
import { learnerFilesOf, type SuiteBinding, type SuiteOptions } from './binding.ts';
import { findCause } from '../localize/cause/find-cause.ts';
import { mayBeSimplest, simplestFailure } from '../localize/counterexamples.ts';
import type { Reproducer } from '../localize/cause/trials.ts';
import type { CodeHost, Instance } from '../cluster/code-host.ts';
import { nodeFactoryOf } from '../protocol/registry.ts';
import { EarlyChecker, type Rerun } from './early-check.ts';
import { installHangReporter } from './hang-report.ts';
import type { LoggedRow, LoggedRun } from '../localize/lines/case-log.ts';
import { MonitoredCodeHost } from './monitored-code-host.ts';
import { PaceChooser } from './pace.ts';
import type { Row } from './row.ts';
import { endingOf } from './run-ending.ts';
import { StandInCodeHost } from './stand-in-code-host.ts';
import type { DeclaredCase, Failure, Measurement, Reach, SuiteFault, TestVerdict, RunTranscript } from './outcome.ts';

/** Searching a longer run for the faulty function takes about a second. */
const SHORT_RUN_EVENTS = 300;

/** Thrown to end the current test with a verdict and a failure report. */
export class TestFailure extends Error {
  readonly verdict: TestVerdict;
  readonly failure: Failure;

  constructor(verdict: TestVerdict, failure: Failure) {
    super(failure.summary);
    this.name = 'TestFailure';
    this.verdict = verdict;
    this.failure = { ...currentBreakpoint(), ...failure };
  }
}

/** Thrown when the submission's process has ended, so that the rest of the test can't run. */
export class HostTerminated extends TestFailure {}

/** Wraps an error that the suite's own check of a table row has thrown. */
export class RowCheckError extends Error {
  readonly row: string;

  constructor(row: string, cause: unknown) {
    super(`The check of the row “${row}” threw.`, { cause });
    this.row = row;
  }
}

interface FailedOutcome {
  readonly verdict: TestVerdict;
  readonly failure: Failure;
}

/**
 * The hosts that execute the submission, the reference solution, and trials (`onTrial`): reruns that mix the
 * two to find the faulty function.
 */
export interface SessionHosts {
  readonly submissionHost: CodeHost;
  readonly reference?: CodeHost | undefined;
  readonly onTrial?: CodeHost | undefined;
}

type Measurer = (submission: CodeHost, reference: CodeHost | undefined) => Promise<readonly Measurement[]>;

/** Statistics of the current test. */
interface TestStats {
  runs: number;
  events: number;
  /** Coverage counters. */
  readonly reach: Record<string, number>;
  hash: string;
  readonly suiteFaults: SuiteFault[];
  readonly suiteProblems: string[];
  readonly cases: DeclaredCase[];
  readonly measurers: Measurer[];
  /** Whether the test builds its inputs from the submission's own results. */
  usesSubmissionResults: boolean;
}

const emptyStats = (): TestStats => ({
  runs: 0,
  events: 0,
  reach: {},
  hash: '',
  suiteFaults: [],
  suiteProblems: [],
  cases: [],
  measurers: [],
  usesSubmissionResults: false,
});

const copyStats = (stats: TestStats): TestStats => ({
  ...stats,
  reach: { ...stats.reach },
  suiteFaults: [...stats.suiteFaults],
  suiteProblems: [...stats.suiteProblems],
  cases: [...stats.cases],
  measurers: [...stats.measurers],
});

/** Runs the tests of one suite file in sequence and tracks the state of the current test. */
export class Session {
  binding: SuiteBinding;
  readonly paceChooser = new PaceChooser();
  #host: MonitoredCodeHost;
  readonly #reference: MonitoredCodeHost | undefined;
  #trialHost: CodeHost | undefined;
  readonly #unmonitoredTrialHost: CodeHost | undefined;
  /** The functions for which the reference runs in place of the submission. */
  #standIns: readonly string[] = [];
  #reproduce: Reproducer | undefined;
  #otherRuns: readonly Reproducer[] = [];
  readonly #earlyChecker: EarlyChecker;
  readonly #testNames: string[] = [];
  #test = '';
  #stats = emptyStats();
  #hasFailedTest = false;
  /** True during a warm-up or a trial, when nothing is emitted. */
  #isRerun = false;
  /** The seed of the generated case that is running. */
  #caseSeed: number | undefined;

  constructor(binding: SuiteBinding, { submissionHost, reference, onTrial }: SessionHosts) {
    this.binding = binding;
    this.#earlyChecker = new EarlyChecker(binding);
    this.#host = this.#monitor(submissionHost);
    this.#reference = reference && !binding.isReference ? this.#monitor(reference) : undefined;
    this.#trialHost = onTrial && !nodeFactoryOf(binding.part).isWholeNode ? this.#monitor(onTrial) : undefined;
    this.#unmonitoredTrialHost = onTrial;
  }

  /** Runs the reference in place of these functions from now on. Such a session has no early check or faulty lines. */
  useStandIns(standIns: readonly string[]): void {
    const { task, exports, options } = this.binding;
    if (!this.#unmonitoredTrialHost) throw new Error(`No reference solution for ${task}`);
    const own = exports.filter((name) => !standIns.includes(name));
    const host = new StandInCodeHost(this.#unmonitoredTrialHost, own);
    [this.#standIns, this.#host, this.#trialHost] = [standIns, this.#monitor(host), this.#monitor(host)];
    this.#host.begin(options.tell === 'whole');
  }

  #monitor(host: CodeHost): MonitoredCodeHost {
    return new MonitoredCodeHost(host, () => this.binding.onAnswer?.());
  }

  /**
   * Loads these instances (separate copies; 0 is the primary one) of the submission and returns its host. A load error
   * fails the current test.
   */
  async holding(instances: readonly Instance[]): Promise<MonitoredCodeHost> {
    for (const instance of instances) {
      const fault = await this.#host.load(instance);
      if (!fault) continue;
      const { output, ...detail } = fault;
      this.blame(detail, { atLoad: true }, output);
    }
    return this.#host;
  }

  /**
   * Marks the rest of the test as built from the submission's results, so an invalid scenario may be the submission's
   * fault.
   */
  goOnFromAnswers(): void {
    this.#stats.usesSubmissionResults = true;
  }

  /** Returns the reference's host, or undefined if there is none or the test is built from the submission's results. */
  async holdingReference(): Promise<CodeHost | undefined> {
    // A generated case is compared with the reference as a whole, and its seed can't be replaced.
    if (this.#stats.usesSubmissionResults || this.#caseSeed !== undefined) return undefined;
    await this.#reference?.load(0);
    return this.#reference;
  }

  /**
   * Registers how the search for the faulty function can reproduce the imminent failure. `otherRuns` may fail in the
   * same way. Without this, the search reruns the whole test.
   */
  canRepeat(reproduce: Reproducer, otherRuns: readonly Reproducer[] = []): void {
    this.#reproduce = reproduce;
    this.#otherRuns = otherRuns;
  }

  /** Runs a generated case, whose simulations use only its own seed. */
  async runCase(seed: number, body: () => Promise<unknown>, overrides: Partial<SuiteOptions> = {}): Promise<void> {
    const { binding } = this;
    this.binding = { ...binding, options: { ...binding.options, firstSeed: seed, seeds: 1, ...overrides } };
    this.#caseSeed = seed;
    try {
      await this.#runAtBestPace(body);
    } finally {
      this.binding = binding;
      this.#caseSeed = undefined;
    }
  }

  /** Silently runs a generated case and returns its unshrunk failure, if any. */
  async attemptCase(
    seed: number,
    body: () => Promise<unknown>,
    code: 'submission' | 'reference',
  ): Promise<TestFailure | undefined> {
    const host = code === 'reference' ? this.#reference : this.#host;
    if (!host) return undefined;
    const saved = [this.#host, this.#isRerun] as const;
    [this.#host, this.#isRerun] = [host, true];
    try {
      await this.runCase(seed, body, { untilFailure: true });
      return undefined;
    } catch (thrown) {
      if (thrown instanceof TestFailure && !(thrown instanceof HostTerminated)) return thrown;
      throw thrown;
    } finally {
      [this.#host, this.#isRerun] = saved;
      this.#reproduce = undefined;
    }
  }

  /** Saves a table row for the search for the faulty lines. */
  logRow(row: Omit<LoggedRow, 'testIndex'>): void {
    if (!this.#isRerun) this.binding.cases?.rows.push({ testIndex: this.#testNames.indexOf(this.#test), ...row });
  }

  /** Saves a passing run for the search for the faulty lines. */
  logPassedRun(run: LoggedRun): void {
    if (!this.#isRerun) this.binding.cases?.passedRuns.push(run);
  }

  /** Declares a hidden test by the title or the name of its entry in `task.json`. */
  readonly test = (titleOrName: string, body: () => Promise<void>): void => {
    const name = this.binding.nameOf?.(titleOrName) ?? titleOrName;
    this.#testNames.push(name);
    this.binding.register(
      name,
      () => this.#run(name, () => this.#runAtBestPace(body)),
      () => this.#warmUp(body),
    );
  };

  /** Runs a test or a generated case, repeating it at another pace if its rows may have failed because of the pace. */
  async #runAtBestPace(body: () => Promise<unknown>): Promise<void> {
    const loggedRows = this.binding.cases?.rows ?? [];
    const [rowCount, stats, { printed }] = [loggedRows.length, copyStats(this.#stats), this.#host];
    let isRepetition = false;
    const failed = await this.paceChooser.run(async () => {
      if (isRepetition) {
        loggedRows.length = rowCount;
        [this.#stats, this.#host.printed, this.#reproduce] = [copyStats(stats), printed, undefined];
      }
      isRepetition = true;
      try {
        await body();
        return undefined;
      } catch (thrown) {
        if (!(thrown instanceof TestFailure) || thrown instanceof HostTerminated) throw thrown;
        return { thrown, failure: thrown.failure, runs: this.#stats.runs };
      }
    });
    if (failed) throw failed.thrown;
  }

  /** Warms the JIT using the reference. The submission is not loaded, because it may still change. */
  async #warmUp(body: () => Promise<void>): Promise<void> {
    if (this.#reference) await this.#repeat(body)(this.#reference);
  }

  /** Emits a progress heartbeat. `of` is the total, if known. */
  alive(done: number, of?: number): void {
    if (!this.#isRerun) this.binding.emit({ kind: 'alive', test: this.#test, done, ...(of !== undefined && { of }) });
  }

  /**
   * Emits a run's transcript if the `tell` option equals `kind`: `shown` for the reported failure, `whole` for every
   * run.
   */
  tell(run: Run, { during, seed }: Pick<RunTranscript, 'during' | 'seed'>, kind: 'shown' | 'whole'): void {
    const { tell, traces } = this.binding.options;
    if (tell !== kind || this.#isRerun) return;
    const { trace } = run;
    const ending = endingOf(run);
    this.#emitTranscript({
      during,
      ...(seed !== undefined && { seed }),
      events: trace.events.length,
      hash: trace.hash(),
      lines: formatTranscript(trace.events),
      story: condenseTrace(trace.events.slice(0, run.broken?.step), run.error),
      ...(ending && { ending }),
      ...(traces && { trace: encode(trace.events) }),
    });
  }

  /** Emits a custom transcript if transcripts of all runs were requested. */
  tellAll(run: () => RunTranscript): void {
    if (this.binding.options.tell === 'whole' && !this.#isRerun) this.#emitTranscript(run());
  }

  #emitTranscript(run: RunTranscript): void {
    this.binding.emit({ kind: 'told', test: this.#test, run });
  }

  /**
   * The number of completed runs in the current test, which selects the runs that are checked for determinism. A
   * generated case uses its seed instead, so that the selection doesn't depend on earlier cases.
   */
  get runs(): number {
    return this.#caseSeed ?? this.#stats.runs;
  }

  /** Adds a completed run's event count and coverage counters to the test's statistics. */
  count(events: number, reach: Reach): void {
    const done = this.#stats;
    done.runs++;
    done.events += events;
    for (const [name, times] of Object.entries(reach)) done.reach[name] = (done.reach[name] ?? 0) + times;
  }

  /** Records a run that was discarded because the reference fails it too. */
  disregard(fault: SuiteFault): void {
    this.#stats.suiteFaults.push(fault);
  }

  /** Records a mistake in how the current test is written. It does not affect the verdict. */
  reportSuiteProblem(problem: string): void {
    this.#stats.suiteProblems.push(problem);
  }

  /** Records a table-test row or scenario of the current test, so that references to it can be checked. */
  declareCase(declared: DeclaredCase): void {
    this.#stats.cases.push(declared);
  }

  /** Schedules a measurement for when the current test has passed. */
  measureAfterPass(measurer: Measurer): void {
    this.#stats.measurers.push(measurer);
  }

  /** Folds a trace's hash into the test's hash. */
  seal(hash: string): void {
    this.#stats.hash = digestOf(this.#stats.hash + hash);
  }

  /** Fails the test with a fault of the submission. */
  blame({ verdict, ...fault }: Fault, details: Partial<Failure> = {}, output: readonly string[] = []): never {
    throw new TestFailure(verdict, {
      ...details,
      ...fault,
      ...(output.length > 0 && { output }),
    });
  }

  async #run(name: string, body: () => Promise<void>): Promise<void> {
    this.#test = name;
    this.#stats = emptyStats();
    this.#reproduce = undefined;
    this.#otherRuns = [];
    this.#host.begin(this.binding.options.tell === 'whole');
    installHangReporter(() => this.#host.describePendingCall(), learnerFilesOf(this.binding));
    takeGuardViolation();
    takeOutput();
    this.binding.emit({ kind: 'start', test: name });
    try {
      await body();
    } catch (error) {
      this.#hasFailedTest = true;
      this.#end(error instanceof TestFailure ? await this.#investigate(error, body) : toGraderError(error));
      throw error;
    }
    await this.#checkEarly(body);
    const output = this.#host.printed;
    const measurements = await this.#measure();
    this.#end({ verdict: 'pass', ...(output.length > 0 && { output }) }, measurements);
  }

  async #measure(): Promise<readonly Measurement[]> {
    const { measurers } = this.#stats;
    const { untilFailure, onlyScripts, tell } = this.binding.options;
    // Only the report of a solved task shows measurements.
    if (measurers.length === 0 || this.#hasFailedTest || untilFailure || onlyScripts || tell) return [];
    if (this.binding.isReference) return [];
    // Emit the verdict first: the submission may hang or crash.
    this.binding.emit({ kind: 'ended', test: this.#test, verdict: 'pass' });
    const measurements: Measurement[] = [];
    for (const measurer of measurers) measurements.push(...(await measurer(this.#host, this.#reference)));
    return measurements;
  }

  recordPassedTable(rows: readonly Row[]): void {
    if (this.binding.partlyWritten && !this.#isRerun) this.#earlyChecker.recordPassedTable(this.#test, rows);
  }

  async #checkEarly(body: () => Promise<void>, failure?: Failure): Promise<void> {
    if (!this.#trialHost || this.#standIns.length > 0 || !this.#earlyChecker.isUseful(failure)) return;
    const saved = [this.binding, this.#host, this.#stats] as const;
    const rerun: Rerun = async (binding, host) => {
      [this.binding, this.#host, this.#stats] = [binding, this.#monitor(host), emptyStats()];
      try {
        await body();
        return undefined;
      } catch (thrown) {
        if (thrown instanceof TestFailure) return thrown.failure;
        throw thrown;
      } finally {
        [this.binding, this.#host, this.#stats] = saved;
      }
    };
    // Emit the verdict first: the rerun may hang or crash.
    this.binding.emit({
      kind: 'ended',
      test: this.#test,
      verdict: failure ? 'fail' : 'pass',
      ...(failure && { failure }),
    });
    const check = await this.#earlyChecker.check(this.#trialHost, rerun, failure).catch(() => undefined);
    if (check) this.binding.emit({ kind: 'early', test: this.#test, check });
  }

  /** Adds the pending call to a timeout's summary, since a killed process can't report it. */
  #withPendingCall({ verdict, failure }: TestFailure): FailedOutcome {
    const detail = verdict === 'timeout' && !isEndlessLoop(failure) ? this.#host.describePendingCall() : undefined;
    return {
      verdict,
      failure: detail === undefined ? failure : { ...failure, summary: `${failure.summary} ${detail}.` },
    };
  }

  async #investigate(error: TestFailure, body: () => Promise<void>): Promise<FailedOutcome> {
    const reproduce = this.#reproduce ?? this.#repeat(body);
    const unshrunk = error.failure.shrunkFrom === undefined ? undefined : this.#otherRuns[0];
    const failed = withCaveat(this.#withPendingCall(error), this.#host.caveat);
    await this.#checkEarly(body, error.failure);
    // If the function is known to be wrongly async, a search would only mark correct lines.
    if (this.#host.caveat?.function !== undefined) return failed;
    const outcome = await this.#withCause(failed, reproduce);
    const { cases } = this.binding;
    const priority = cases?.priorityOf(this.#test, outcome.failure);
    if (isReproducible(outcome) && this.#standIns.length === 0)
      cases?.failedTests.push({ name: this.#test, failure: outcome.failure, reproduce, unshrunk, ...priority });
    return outcome;
  }

  async #withCause({ verdict, failure }: FailedOutcome, reproduce: Reproducer): Promise<FailedOutcome> {
    const trialHost = this.#trialHost;
    const { untilFailure, withoutCauses } = this.binding.options;
    if (!trialHost || untilFailure || withoutCauses || failure.finding === 'NOT-WRITTEN') return { verdict, failure };
    if (this.#isTooCostlyToSearch(failure)) return { verdict, failure };
    // Emit the verdict first: mixed with the reference, the submission may hang or crash.
    this.binding.emit({ kind: 'ended', test: this.#test, verdict, failure });
    try {
      if (await trialHost.load(0)) return { verdict, failure };
      const found = await findCause(trialHost, reproduce, {
        functionGroups: nodeFactoryOf(this.binding.part).together,
        otherRuns: this.#otherRuns,
      });
      if (!found || this.#standIns.includes(found.cause.function)) return { verdict, failure };
      // If the test is built from the submission's results, the function that produced them may be at fault instead.
      const { isAlone, ...cause } = found.cause;
      const isSure = !this.#stats.usesSubmissionResults;
      return { verdict, failure: { ...failure, ...found, cause: { ...cause, ...(isSure && isAlone && { isAlone }) } } };
    } catch (error) {
      // Disable trials after a hang or crash, which could recur in every test.
      if (error instanceof HostTerminated) this.#trialHost = undefined;
      return { verdict, failure };
    }
  }

  #isTooCostlyToSearch(failure: Failure): boolean {
    // Without a counterexample, every trial would repeat the whole exploration.
    const needsExploration = failure.states !== undefined && !this.#reproduce;
    if (needsExploration || isEndlessLoop(failure)) return true;
    if (failure.rows || this.#mayBeSimplest()) return false;
    return !this.#isFirstFailingRun() || (failure.events ?? Infinity) > SHORT_RUN_EVENTS;
  }

  /**
   * Whether a failing run of the current test is worth shrinking. It is if it may become the counterexample, or if it is
   * the first failing run, which diagrams and `grade play` show. Other runs are shrunk when they are replayed.
   */
  shouldShrink(isStall: boolean): boolean {
    const { untilFailure, shrinksAll, tell } = this.binding.options;
    if (untilFailure) return false;
    return shrinksAll === true || tell !== undefined || this.#mayBeSimplest(isStall) || this.#isFirstFailingRun();
  }

  /** Whether a failing run of the current test may become the counterexample, which a report describes in full. */
  mayReport(facts: Partial<Failure>): boolean {
    const { task, cases, options } = this.binding;
    if (this.#isRerun || options.withoutReport) return false;
    if (!cases || this.shouldShrink(facts.stalledState !== undefined)) return true;
    // A run that is not shrunk gets no search for its cause, so its rank is final.
    const { failure } = withCaveat({ verdict: 'fail', failure: { summary: '', ...facts } }, this.#host.caveat);
    const candidate = { failure, ...cases.priorityOf(this.#test, failure) };
    const rivals = cases.failedTests.filter(({ mayBeDeferred }) => !mayBeDeferred);
    return simplestFailure(task, [...rivals, candidate]) === candidate;
  }

  #mayBeSimplest(isStall = false): boolean {
    const { task, cases } = this.binding;
    return !cases || mayBeSimplest(task, { isStall, ...cases.priorityOf(this.#test) }, cases.failedTests);
  }

  #isFirstFailingRun(): boolean {
    return this.binding.cases?.failedTests.every(({ failure }) => failure.rows) ?? true;
  }

  /** Returns a reproducer that silently reruns the whole test body. */
  #repeat(body: () => Promise<void>): Reproducer {
    return async (host) => {
      const [originalHost, done] = [this.#host, this.#stats];
      this.#host = this.#monitor(host);
      this.#stats = emptyStats();
      this.#isRerun = true;
      try {
        await body();
        return { steps: [] };
      } catch (thrown) {
        if (!(thrown instanceof TestFailure)) throw thrown;
        const { verdict, failure } = thrown;
        return {
          steps: [],
          failure: `${verdict} ${failure.finding ?? ''} in ${failure.during ?? ''}`,
          isError: verdict === 'learner-error',
        };
      } finally {
        this.#host = originalHost;
        this.#stats = done;
        this.#isRerun = false;
      }
    };
  }

  #end(
    {
      verdict,
      failure,
      output,
    }: {
      readonly verdict: TestVerdict;
      readonly failure?: Failure;
      readonly output?: readonly string[];
    },
    measurements: readonly Measurement[] = [],
  ): void {
    const { reach, runs, events, hash, suiteFaults, suiteProblems, cases } = this.#stats;
    // The functions that ran before the stub was reached may have printed in any row.
    if (failure?.finding === 'NOT-WRITTEN' && this.#host.printed.length > 0)
      failure = { ...failure, output: this.#host.printed };
    this.binding.emit({
      kind: 'end',
      test: this.#test,
      verdict,
      ...(failure && { failure }),
      ...(output && { output }),
      reach,
      runs,
      events,
      ...(hash !== '' && { hash }),
      ...(suiteFaults.length > 0 && { suiteFaults }),
      ...(suiteProblems.length > 0 && { suiteProblems }),
      ...(cases.length > 0 && { cases }),
      ...(measurements.length > 0 && { measurements }),
    });
  }
}

/** Starts a failure's description with what the submission did that the task doesn't support. */
function withCaveat({ verdict, failure }: FailedOutcome, caveat: Caveat | undefined): FailedOutcome {
  if (caveat === undefined || failure.finding === 'NOT-WRITTEN') return { verdict, failure };
  const { summary, violation } = failure;
  const { text } = caveat;
  return {
    verdict,
    failure: {
      ...failure,
      summary: summary.includes(text) ? text : `${text} ${summary}`,
      ...(violation !== undefined && { violation: `${text} ${violation}` }),
      ...(caveat.asyncFunction !== undefined && { asyncFunction: caveat.asyncFunction }),
      ...(caveat.function !== undefined && { cause: { function: caveat.function, isAlone: true } }),
    },
  };
}

/** Whether rerunning the failure can show a faulty line. Hidden state would carry over from one rerun to the next. */
function isReproducible({ verdict, failure }: FailedOutcome): boolean {
  const { finding, atLoad } = failure;
  return (
    (verdict === 'fail' || verdict === 'learner-error' || isEndlessLoop(failure)) &&
    !atLoad &&
    finding !== 'NOT-WRITTEN' &&
    finding !== 'G-HIDDEN-STATE'
  );
}

function toGraderError(thrown: unknown): FailedOutcome {
  const [error, place] = thrown instanceof RowCheckError ? [thrown.cause, ` in the row “${thrown.row}”`] : [thrown, ''];
  const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
  return { verdict: 'grader-error', failure: { summary: `The hidden suite itself failed${place}: ${text}` } };
}
