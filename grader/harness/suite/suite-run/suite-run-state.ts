import type { CodeHost } from '../../cluster/code-host.ts';
import { isComparableWithReference } from '../../protocol/registry.ts';
import type { SuiteBinding } from '../binding.ts';
import type { Lookahead, Simulated } from '../lookahead.ts';
import { MonitoredCodeHost } from '../monitored-code-host.ts';
import { TestRecord } from './test-record.ts';

/**
 * The hosts that execute the submission, the reference solution, and trials (`onTrial`): reruns that mix the
 * two to find the faulty function.
 */
export interface SuiteHosts {
  readonly submissionHost: CodeHost;
  readonly reference?: CodeHost | undefined;
  readonly onTrial?: CodeHost | undefined;
}

type StateOverrides = Partial<
  Pick<
    SuiteRunState,
    'binding' | 'host' | 'record' | 'isRerun' | 'checksOutputs' | 'caseSeed' | 'lookahead' | 'listedScenarios'
  >
>;

/**
 * The state that the parts of a suite's run share. A test's body takes no arguments, so it is rerun with other code or
 * options by overriding fields here. Don't keep a field's value beyond one run of the body.
 */
export class SuiteRunState {
  binding: SuiteBinding;
  /** Executes the code under test: the submission, except in a rerun. */
  host: MonitoredCodeHost;
  readonly referenceHost: MonitoredCodeHost | undefined;
  trialHost: CodeHost | undefined;
  /** The functions for which the reference runs in place of the submission. */
  standIns: readonly string[] = [];
  /** Whether an earlier test ended in a message storm. */
  hasFlooded = false;

  testName = '';
  record = new TestRecord();

  /** True during a warm-up or a trial, when nothing is emitted. */
  isRerun = false;
  /** True while a test is repeated to find a malformed output. */
  checksOutputs = false;
  /** The seed of the generated case that is running. */
  caseSeed: number | undefined;
  /** Set while a test's body runs on a host that prefers concurrent steps. */
  lookahead: Lookahead | undefined;
  /** Set while a body runs only to list its scenarios. The list ends where the body first needs the submission. */
  listedScenarios: Simulated[] | undefined;

  constructor(binding: SuiteBinding, { submissionHost, reference, onTrial }: SuiteHosts) {
    this.binding = binding;
    this.host = this.monitor(submissionHost);
    this.referenceHost = reference && !binding.isReference ? this.monitor(reference) : undefined;
    this.trialHost = onTrial && isComparableWithReference(binding.part) ? this.monitor(onTrial) : undefined;
  }

  /** Whether runs can be done out of turn. Situation checks need the test's own scenario objects, and whole transcripts its output budget. */
  get allowsEarlyRuns(): boolean {
    const { checksSituations, tell } = this.binding.options;
    return !checksSituations && tell !== 'whole';
  }

  /** Whether the coming runs are shared with other processes, which know only the test's ordinary code and seeds. */
  get sharesRuns(): boolean {
    const isOrdinary =
      !this.isRerun && !this.checksOutputs && this.caseSeed === undefined && this.standIns.length === 0;
    return isOrdinary && this.allowsEarlyRuns && this.binding.sharing?.sharesRuns === true;
  }

  /** Whether no report will explain the current test's failure. */
  get needsOnlyVerdict(): boolean {
    return this.binding.needsOnlyVerdict?.(this.testName) ?? false;
  }

  monitor(host: CodeHost): MonitoredCodeHost {
    return new MonitoredCodeHost(host, () => this.binding.onAnswer?.());
  }

  beginTest(name: string): void {
    this.testName = name;
    this.record = new TestRecord();
    this.host.begin(this.binding.options.tell === 'whole');
  }

  /** Overrides fields while `body` runs, and then restores them. */
  async withOverrides<T>(overrides: StateOverrides, body: () => Promise<T>): Promise<T> {
    const saved = Object.fromEntries(Object.keys(overrides).map((key) => [key, this[key as keyof StateOverrides]]));
    Object.assign(this, overrides);
    try {
      return await body();
    } finally {
      Object.assign(this, saved);
    }
  }
}
