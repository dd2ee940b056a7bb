import type { EndLine, PassedRun } from '../../../harness/suite/outcome.ts';
import { SEPARATE_SUITE, type ChildLine, type RunClaim, type TestClaim } from '../job.ts';

/** What a speculative process has reported for one test. */
export interface SpeculativeResult {
  readonly result: EndLine;
  /** The `located` lines that came before the result. */
  readonly findings: readonly ChildLine[];
}

/** By test name. */
export type SpeculativeResults = ReadonlyMap<string, SpeculativeResult>;

/** A share is what one process takes at a time: a test, or the whole separate suite. */
export function shareOf({ suite, test }: Pick<TestClaim, 'suite' | 'test'>): string {
  return suite === SEPARATE_SUITE ? suite : `${suite} ${test}`;
}

function keyOf({ run, ...claim }: RunClaim): string {
  return JSON.stringify([shareOf(claim), run.index, run.scenarioName, run.seed]);
}

/** Records which shares and runs have been begun, and what speculative processes have found. */
export class Claims {
  /** By share. A promise is pending while a speculative process runs the share. */
  readonly #results = new Map<string, Promise<SpeculativeResults | undefined>>();
  /** By `keyOf`. A promise is pending while a speculative process does the run. */
  readonly #runs = new Map<string, Promise<PassedRun | undefined>>();
  /** The shares whose remaining runs nobody needs. */
  readonly #decided = new Set<string>();
  #open: 'all' | 'separate suite' | 'none' = 'all';

  /**
   * Assigns a share to a speculative process, unless it has been begun. Returns the function that supplies its results,
   * or that gives the share back if called without any.
   */
  claimSpeculatively(claim: TestClaim): ((results?: SpeculativeResults) => void) | undefined {
    const share = shareOf(claim);
    if (!this.isOpen(share) || this.#results.has(share)) return undefined;
    const { promise, resolve } = Promise.withResolvers<SpeculativeResults | undefined>();
    this.#results.set(share, promise);
    return resolve;
  }

  /** Returns the result that the primary process may take, waiting if another one is running the test. */
  async claimAsPrimary(claim: TestClaim): Promise<SpeculativeResult | undefined> {
    const share = shareOf(claim);
    if (!this.#results.has(share)) this.#results.set(share, Promise.resolve(undefined));
    const found = (await this.#results.get(share))?.get(claim.test);
    const isAccepted = found?.result.verdict === 'pass' || claim.acceptsFailure;
    return isAccepted && this.isOpen(share) ? found : undefined;
  }

  /** Like `claimSpeculatively`, for one run. */
  claimEarlyRun(claim: RunClaim): ((passed?: PassedRun) => void) | undefined {
    const [share, key] = [shareOf(claim), keyOf(claim)];
    if (!this.isOpen(share) || this.#decided.has(share) || this.#runs.has(key)) return undefined;
    const { promise, resolve } = Promise.withResolvers<PassedRun | undefined>();
    this.#runs.set(key, promise);
    return resolve;
  }

  /** Returns the run if it has passed early, waiting if it is in progress. */
  async claimDueRun(claim: RunClaim): Promise<PassedRun | undefined> {
    const key = keyOf(claim);
    if (!this.#runs.has(key)) this.#runs.set(key, Promise.resolve(undefined));
    const passed = await this.#runs.get(key);
    return this.isOpen(shareOf(claim)) ? passed : undefined;
  }

  recordVerdict(suite: string, test: string): void {
    this.#decided.add(shareOf({ suite, test }));
  }

  isOpen(share: string): boolean {
    return this.#open === 'all' || (this.#open === 'separate suite' && share === SEPARATE_SUITE);
  }

  /** Leaves the remaining tests to the primary process, including those with a result. */
  close(includesSeparateSuite: boolean): void {
    this.#open = includesSeparateSuite || this.#open === 'none' ? 'none' : 'separate suite';
  }
}
