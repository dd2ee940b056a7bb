import type { FoundWrite } from './find-writes.ts';
import type { Listing } from './list-call.ts';

export interface FailureListing extends Listing {
  /** Set for the one line of another call that threw or loops. */
  readonly stops?: true;
  /** Set for the lines around an earlier write. */
  readonly write?: FoundWrite;
  /** See `CallPath`. */
  readonly isAside?: true;
}
