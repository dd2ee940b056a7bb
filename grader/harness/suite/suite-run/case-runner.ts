import type { SuiteOptions } from '../binding.ts';
import type { PaceChooser } from '../pace.ts';
import { catchFailure, type TestFailure } from '../test-failure.ts';
import { runAndLocateMalformedOutput } from './malformed-output.ts';
import type { SuiteRunState } from './suite-run-state.ts';

/** Runs the body of a test or of a generated case, and repeats it if it may have failed because of the pace or a malformed output. */
export class CaseRunner {
  readonly #state: SuiteRunState;
  readonly #paceChooser: PaceChooser;

  constructor(state: SuiteRunState, paceChooser: PaceChooser) {
    this.#state = state;
    this.#paceChooser = paceChooser;
  }

  run(body: () => Promise<unknown>): Promise<void> {
    return runAndLocateMalformedOutput(this.#state, () => this.#runAtFittingPace(body));
  }

  async #runAtFittingPace(body: () => Promise<unknown>): Promise<void> {
    const state = this.#state;
    const before = { record: state.record.copy(), printed: state.host.printed };
    let isRepetition = false;
    const failed = await this.#paceChooser.run(async () => {
      if (isRepetition) {
        state.record = before.record.copy();
        state.host.printed = before.printed;
      }
      isRepetition = true;
      const thrown = await catchFailure(body);
      return thrown && { thrown, failure: thrown.failure, runs: state.record.runs };
    });
    if (failed) throw failed.thrown;
  }

  /** Runs a generated case, whose simulations use only its own seed. */
  runGenerated(seed: number, body: () => Promise<unknown>, overrides: Partial<SuiteOptions> = {}): Promise<void> {
    const { binding } = this.#state;
    const options = { ...binding.options, firstSeed: seed, seeds: 1, ...overrides };
    return this.#state.withOverrides({ binding: { ...binding, options }, caseSeed: seed }, () => this.run(body));
  }

  /** Silently runs a generated case and returns its unshrunk failure, if any. */
  async tryGenerated(
    seed: number,
    body: () => Promise<unknown>,
    code: 'submission' | 'reference',
  ): Promise<TestFailure | undefined> {
    const state = this.#state;
    const host = code === 'reference' ? state.referenceHost : state.host;
    if (!host) return undefined;
    return state.withOverrides({ host, isRerun: true }, () =>
      catchFailure(() => this.runGenerated(seed, body, { untilFailure: true })),
    );
  }
}
