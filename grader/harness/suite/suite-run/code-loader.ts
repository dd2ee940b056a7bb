import type { CodeHost, Instance } from '../../cluster/code-host.ts';
import type { MonitoredCodeHost } from '../monitored-code-host.ts';
import { StandInCodeHost } from '../stand-in-code-host.ts';
import { failureOfFault } from '../test-failure.ts';
import type { SuiteRunState } from './suite-run-state.ts';

/** Loads the code that a test runs. */
export class CodeLoader {
  readonly #state: SuiteRunState;
  readonly #unmonitoredTrialHost: CodeHost | undefined;

  constructor(state: SuiteRunState, trialHost: CodeHost | undefined) {
    this.#state = state;
    this.#unmonitoredTrialHost = trialHost;
  }

  /**
   * Loads these instances (separate copies; 0 is the primary one) of the submission and returns its host. A load error
   * fails the current test.
   */
  async loadSubmission(instances: readonly Instance[]): Promise<MonitoredCodeHost> {
    this.#throwIfListingScenarios();
    for (const instance of instances) {
      const fault = await this.#state.host.load(instance);
      if (!fault) continue;
      const { output, ...detail } = fault;
      throw failureOfFault(detail, { kind: 'load' }, output);
    }
    return this.#state.host;
  }

  /** Returns the reference's host, or undefined if there is none or a run of the test can't be compared with it. */
  async loadReference(): Promise<CodeHost | undefined> {
    const { record, caseSeed, referenceHost } = this.#state;
    // A generated case is compared with the reference as a whole, and its seed can't be replaced.
    if (record.usesSubmissionResults || caseSeed !== undefined) return undefined;
    await referenceHost?.load(0);
    return referenceHost;
  }

  /** Runs the reference in place of these functions from now on. The search for faulty lines is then skipped. */
  useStandIns(standIns: readonly string[]): void {
    this.#throwIfListingScenarios();
    const { task, exports, options } = this.#state.binding;
    if (!this.#unmonitoredTrialHost) throw new Error(`No reference solution for ${task}`);
    const own = exports.filter((name) => !standIns.includes(name));
    const host = new StandInCodeHost(this.#unmonitoredTrialHost, own);
    this.#state.binding.sharing?.requireOrder();
    this.#state.standIns = standIns;
    this.#state.host = this.#state.monitor(host);
    this.#state.trialHost = this.#state.monitor(host);
    this.#state.host.begin(options.tell === 'whole');
  }

  #throwIfListingScenarios(): void {
    if (this.#state.listedScenarios) throw new Error("No code runs while a test's scenarios are listed.");
  }
}
