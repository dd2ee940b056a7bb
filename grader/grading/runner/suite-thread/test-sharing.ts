import { isEndlessLoop } from '../../../harness/cluster/code-error.ts';
import type { CodeHost } from '../../../harness/cluster/code-host.ts';
import type { LoadedModule } from '../../../harness/protocol/node-factory.ts';
import type { SharedTests } from '../../../harness/suite/binding.ts';
import type { RunId } from '../../../harness/suite/lookahead.ts';
import type { EndLine, PassedRun } from '../../../harness/suite/outcome.ts';
import { CONSTANTS_HOOK, ConstantWatcher } from '../constant-watcher.ts';
import { SEPARATE_SUITE, type ClaimReply, type Job, type RunClaim, type TestClaim } from '../job.ts';
import type { RunningCaseLog } from './case-logs.ts';
import type { SuiteEnvironment } from './suite-environment.ts';

/** Tells the watchdog that a process that waits for another one isn't hanging. */
const WAITING_HEARTBEAT_MS = 100;

/** All suites but the separate one use the same instances of the learner's modules. */
const constantWatcher = new ConstantWatcher();

export interface SharingSuite {
  readonly role: NonNullable<Job['role']>;
  readonly suite: string;
  readonly environment: SuiteEnvironment;
  readonly cases: RunningCaseLog | undefined;
  /** In isolation, the host that executes the submission for all suites. */
  readonly sandbox: CodeHost | undefined;
}

/** Connects a suite to the other processes that share its tests. `parent/speculation.ts` describes the whole. */
export class TestSharing implements SharedTests {
  readonly isSpeculative: boolean;
  readonly sharesRuns: boolean;
  readonly #context: SharingSuite;

  constructor(context: SharingSuite) {
    this.isSpeculative = context.role === 'speculative';
    // In a sandbox, a test's runs share their round trips instead.
    this.sharesRuns = !context.sandbox && context.suite !== SEPARATE_SUITE;
    this.#context = context;
  }

  async claimTest(test: string): Promise<boolean> {
    return (await this.#claim(test)).mustRun;
  }

  async shareRun(test: string, run: RunId, execute: () => Promise<PassedRun | undefined>): Promise<boolean> {
    const { suite, environment } = this.#context;
    if (!(await this.#ask({ kind: 'claim-run', suite, test, run, isEarly: true })).mustRun) return false;
    const passed = await execute();
    if (constantWatcher.mayHaveChanged()) this.requireOrder();
    environment.send({ kind: 'run-ended', ...(passed && { passed }) });
    return passed !== undefined;
  }

  async takeRun(test: string, run: RunId): Promise<PassedRun | undefined> {
    if (constantWatcher.mayHaveChanged()) return undefined;
    return (await this.#ask({ kind: 'claim-run', suite: this.#context.suite, test, run, isEarly: false })).passed;
  }

  async takeResult(test: string): Promise<EndLine | undefined> {
    return this.isSpeculative ? undefined : (await this.#claim(test)).result;
  }

  requireOrder(): void {
    const { suite, environment } = this.#context;
    // The separate suite always runs in order.
    if (suite !== SEPARATE_SUITE) environment.send({ kind: 'order-required', includesSeparateSuite: false });
  }

  /** Call for each of the learner's modules, as soon as it is imported. */
  watch(module: LoadedModule): void {
    if (!(CONSTANTS_HOOK in module)) this.#requireOrderOfAllSuites();
    if (this.#context.suite !== SEPARATE_SUITE) constantWatcher.add(module);
  }

  onLoaded(): void {
    constantWatcher.recordNewObjects();
  }

  /** Call before a test's result is sent. */
  checkAftermath({ verdict, failure }: EndLine): void {
    const { sandbox } = this.#context;
    const isAborted = !['pass', 'fail', 'learner-error'].includes(verdict) && !isEndlessLoop(failure);
    // A sandbox runs one step at a time if the code may have state, and is restarted only a few times. A module that
    // fails to load can't be watched.
    if ((sandbox && (sandbox.width === 1 || isAborted)) || failure?.kind === 'load') this.#requireOrderOfAllSuites();
    // A storm lowers the limits of later tests. An error in a suite may mean that the test relies on an earlier one.
    else if (failure?.finding === 'MESSAGE-STORM' || isAborted || constantWatcher.mayHaveChanged()) this.requireOrder();
  }

  #requireOrderOfAllSuites(): void {
    this.#context.environment.send({ kind: 'order-required', includesSeparateSuite: true });
  }

  #claim(test: string): Promise<ClaimReply> {
    const { suite, cases, sandbox } = this.#context;
    const isExplainedElsewhere = suite === SEPARATE_SUITE && !sandbox;
    const acceptsFailure = isExplainedElsewhere || (cases?.needsOnlyVerdict(test) ?? false);
    return this.#ask({ kind: 'claim', suite, test, acceptsFailure });
  }

  #ask(claim: TestClaim | RunClaim): Promise<ClaimReply> {
    const { send, commands } = this.#context.environment;
    return new Promise((resolve) => {
      const heartbeat = setInterval(() => send({ kind: 'heartbeat' }), WAITING_HEARTBEAT_MS);
      const stopListening = commands.listen((reply) => {
        clearInterval(heartbeat);
        stopListening();
        resolve(JSON.parse(reply) as ClaimReply);
      });
      send(claim);
    });
  }
}
