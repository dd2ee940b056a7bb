import type { EndLine } from '../../harness/suite/outcome.ts';
import { SEPARATE_SUITE, type ChildLine } from '../job.ts';

export type Claim = Extract<ChildLine, { kind: 'claim' }>;

/** What a speculative process has reported for one test. */
export interface SpeculativeResult {
  readonly result: EndLine;
  /** The `located` lines that came before the result. */
  readonly findings: readonly ChildLine[];
}

/** By test name. */
export type SpeculativeResults = ReadonlyMap<string, SpeculativeResult>;

/** A share is what one process takes at a time: a test, or the whole separate suite. */
export function shareOf({ suite, test }: Claim): string {
  return suite === SEPARATE_SUITE ? suite : `${suite} ${test}`;
}

/** Records which shares have been begun, and what speculative processes have found. */
export class Claims {
  /** By share. A promise is pending while a speculative process runs the share. */
  readonly #results = new Map<string, Promise<SpeculativeResults | undefined>>();
  #open: 'all' | 'separate suite' | 'none' = 'all';

  /**
   * Assigns a share to a speculative process, unless it has been begun. Returns the function that supplies its results,
   * or that gives the share back if called without any.
   */
  claimSpeculatively(claim: Claim): ((results?: SpeculativeResults) => void) | undefined {
    const share = shareOf(claim);
    if (!this.isOpen(share) || this.#results.has(share)) return undefined;
    let settle: ((results?: SpeculativeResults) => void) | undefined;
    this.#results.set(share, new Promise((resolve) => (settle = resolve)));
    return settle;
  }

  /** Returns the result that the primary process may take, waiting if another one is running the test. */
  async claimAsPrimary(claim: Claim): Promise<SpeculativeResult | undefined> {
    const share = shareOf(claim);
    if (!this.#results.has(share)) this.#results.set(share, Promise.resolve(undefined));
    const found = (await this.#results.get(share))?.get(claim.test);
    const isAccepted = found?.result.verdict === 'pass' || claim.acceptsFailure;
    return isAccepted && this.isOpen(share) ? found : undefined;
  }

  isOpen(share: string): boolean {
    return this.#open === 'all' || (this.#open === 'separate suite' && share === SEPARATE_SUITE);
  }

  /** Leaves the remaining tests to the primary process, including those with a result. */
  close(includesSeparateSuite: boolean): void {
    this.#open = includesSeparateSuite || this.#open === 'none' ? 'none' : 'separate suite';
  }
}
