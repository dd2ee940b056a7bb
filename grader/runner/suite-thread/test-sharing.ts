import { isEndlessLoop } from '../../harness/cluster/code-error.ts';
import type { CodeHost } from '../../harness/cluster/code-host.ts';
import type { CaseLog } from '../../harness/localize/case-log.ts';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';
import type { SharedTests } from '../../harness/suite/binding.ts';
import type { EndLine } from '../../harness/suite/outcome.ts';
import { CONSTANTS_HOOK, ConstantWatcher } from '../constant-watcher.ts';
import { SEPARATE_SUITE, type ClaimReply, type Job } from '../job.ts';
import type { SuiteEnvironment } from './suite-environment.ts';

/** Tells the watchdog that a process that waits for another one isn't hanging. */
const WAITING_HEARTBEAT_MS = 100;

/** All suites but the separate one use the same instances of the learner's modules. */
const constantWatcher = new ConstantWatcher();

export interface SharingSuite {
  readonly role: NonNullable<Job['role']>;
  readonly suite: string;
  readonly environment: SuiteEnvironment;
  readonly cases: CaseLog | undefined;
  /** In isolation, the host that executes the submission for all suites. */
  readonly sandbox: CodeHost | undefined;
}

/** Connects a suite to the other processes that share its tests. `parent/speculation.ts` describes the whole. */
export class TestSharing implements SharedTests {
  readonly isSpeculative: boolean;
  readonly #context: SharingSuite;

  constructor(context: SharingSuite) {
    this.isSpeculative = context.role === 'speculative';
    this.#context = context;
  }

  /** A speculative process skips the tests that another one has begun. The primary one reports every test. */
  async shouldSkip(test: string): Promise<boolean> {
    return this.isSpeculative && !(await this.#claim(test)).mustRun;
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
    if ((sandbox && (sandbox.width === 1 || isAborted)) || failure?.atLoad) this.#requireOrderOfAllSuites();
    // A storm lowers the limits of later tests. An error in a suite may mean that the test relies on an earlier one.
    else if (failure?.finding === 'MESSAGE-STORM' || isAborted || constantWatcher.mayHaveChanged()) this.requireOrder();
  }

  #requireOrderOfAllSuites(): void {
    this.#context.environment.send({ kind: 'order-required', includesSeparateSuite: true });
  }

  #claim(test: string): Promise<ClaimReply> {
    const { suite, cases, environment, sandbox } = this.#context;
    const { send, commands } = environment;
    const isExplainedElsewhere = suite === SEPARATE_SUITE && !sandbox;
    const acceptsFailure = isExplainedElsewhere || (cases?.needsOnlyVerdict?.(test) ?? false);
    return new Promise((resolve) => {
      const heartbeat = setInterval(() => send({ kind: 'heartbeat' }), WAITING_HEARTBEAT_MS);
      const stopListening = commands.listen((reply) => {
        clearInterval(heartbeat);
        stopListening();
        resolve(JSON.parse(reply) as ClaimReply);
      });
      send({ kind: 'claim', suite, test, acceptsFailure });
    });
  }
}
