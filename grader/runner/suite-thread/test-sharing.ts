import { isEndlessLoop } from '../../harness/cluster/code-error.ts';
import type { CodeHost } from '../../harness/cluster/code-host.ts';
import type { CaseLog } from '../../harness/localize/case-log.ts';
import type { SharedTests } from '../../harness/suite/binding.ts';
import type { EndLine } from '../../harness/suite/outcome.ts';
import { ConstantWatcher } from '../constant-watcher.ts';
import type { ClaimReply, Job } from '../job.ts';
import type { SuiteEnvironment } from './suite-environment.ts';

/** Tells the watchdog that a process that waits for another one isn't hanging. */
const WAITING_HEARTBEAT_MS = 100;

/** All suites of a process use the same instances of the learner's modules. */
export const constantWatcher = new ConstantWatcher();

/** Connects a suite to the other processes that share its tests. `parent/speculation.ts` describes the whole. */
export class TestSharing implements SharedTests {
  readonly isSpeculative: boolean;
  readonly #environment: SuiteEnvironment;
  readonly #cases: CaseLog | undefined;
  readonly #sandbox: CodeHost | undefined;

  constructor(role: Job['role'], environment: SuiteEnvironment, cases?: CaseLog, sandbox?: CodeHost) {
    this.isSpeculative = role === 'speculative';
    this.#environment = environment;
    this.#cases = cases;
    this.#sandbox = sandbox;
  }

  /** A speculative process skips the tests that another one has begun. The primary one reports every test. */
  async shouldSkip(test: string): Promise<boolean> {
    return this.isSpeculative && !(await this.#claim(test)).mustRun;
  }

  async takeResult(test: string): Promise<EndLine | undefined> {
    return this.isSpeculative ? undefined : (await this.#claim(test)).result;
  }

  requireOrder(): void {
    this.#environment.send({ kind: 'order-required' });
  }

  /** Call before a test's result is sent. */
  checkAftermath(result: EndLine): void {
    // A sandbox runs one step at a time if the code may have state.
    const mayHaveState = this.#sandbox ? this.#sandbox.width === 1 : constantWatcher.mayHaveChanged();
    if (mayHaveState || affectsLaterTests(result)) this.requireOrder();
  }

  #claim(test: string): Promise<ClaimReply> {
    const { send, commands } = this.#environment;
    return new Promise((resolve) => {
      const heartbeat = setInterval(() => send({ kind: 'heartbeat' }), WAITING_HEARTBEAT_MS);
      const stopListening = commands.listen((reply) => {
        clearInterval(heartbeat);
        stopListening();
        resolve(JSON.parse(reply) as ClaimReply);
      });
      send({ kind: 'claim', test, needsOnlyVerdict: this.#cases?.needsOnlyVerdict?.(test) ?? false });
    });
  }
}

/**
 * A message storm lowers the limits of later tests, a module that fails to load isn't evaluated again, and a sandbox
 * that was stopped is restarted only a few times. An error in a suite may mean that the test relies on an earlier one.
 */
function affectsLaterTests({ verdict, failure }: EndLine): boolean {
  if (failure?.finding === 'MESSAGE-STORM' || failure?.atLoad) return true;
  return !['pass', 'fail', 'learner-error'].includes(verdict) && !isEndlessLoop(failure);
}
