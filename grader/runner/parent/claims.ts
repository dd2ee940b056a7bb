import type { EndLine } from '../../harness/suite/outcome.ts';
import type { ClaimReply } from '../job.ts';

/** Records which tests have been begun, and what speculative processes have found. */
export class Claims {
  /** By test name. A promise is pending while a speculative process runs the test. */
  readonly #results = new Map<string, Promise<EndLine | undefined>>();
  #isOpen = true;

  /**
   * Assigns the test to a speculative process, unless it has been begun. Returns the function that supplies its result,
   * or that gives the test back if called without one.
   */
  claimSpeculatively(test: string): ((result?: EndLine) => void) | undefined {
    if (!this.#isOpen || this.#results.has(test)) return undefined;
    let settle: ((result?: EndLine) => void) | undefined;
    this.#results.set(test, new Promise((resolve) => (settle = resolve)));
    return settle;
  }

  /**
   * Answers the primary process, waiting if another one is running the test. A speculative failure has no explanation,
   * so it is used only if none is needed.
   */
  async claimAsPrimary(test: string, needsOnlyVerdict: boolean): Promise<ClaimReply> {
    if (!this.#results.has(test)) this.#results.set(test, Promise.resolve(undefined));
    const result = await this.#results.get(test);
    const isUsable = this.#isOpen && result && (result.verdict === 'pass' || needsOnlyVerdict);
    return isUsable ? { mustRun: false, result } : { mustRun: true };
  }

  /** Leaves all remaining tests to the primary process, including those with a result. */
  close(): void {
    this.#isOpen = false;
  }
}
