import type { Milliseconds } from '../node/node.ts';
import type { FailureFacts } from './failure-facts.ts';

/**
 * How much time passes after each call of a table row. Rows leave that open, and correct solutions differ: one defers
 * its work, and another sets a watchdog that must not expire. A test therefore passes if all its rows pass at one pace.
 *
 * - `brief`: up to `BRIEF_MS` pass, for work that is deferred or found by polling.
 * - `strict`: likewise, but not after a call with `atMs`, and not for a timer that was set along with a message, which
 *   is a retry or a timeout. Other deferred work always runs, or rows that forbid an action would miss its bugs.
 * - `instant`: every timer fires at once, and the clock stands still.
 */
const paces = ['brief', 'strict', 'instant'] as const;
export type Pace = (typeof paces)[number];

export const BRIEF_MS: Milliseconds = 50;

/** A failed run of a test. */
export interface FailedAttempt {
  readonly failure: FailureFacts;
  /** The number of tables and simulations that passed before the failure. */
  readonly runs: number;
}

/** Holds the pace of the running test, and tries the others if it fails. */
export class PaceChooser {
  pace: Pace = paces[0];
  /** Set by a fixture whose code has waited for time to pass. Without that, all paces give the same result. */
  matters = false;

  /**
   * Runs a test at each pace until it passes. If it never does, the last run is at the pace at which it got furthest.
   * `attempt` must discard the records of the previous run.
   */
  async run<Failed extends FailedAttempt>(attempt: () => Promise<Failed | undefined>): Promise<Failed | undefined> {
    const outer = [this.pace, this.matters] as const;
    const attemptAt = (pace: Pace): Promise<Failed | undefined> => {
      [this.pace, this.matters] = [pace, false];
      return attempt();
    };
    try {
      let best: { readonly pace: Pace; readonly failed: Failed } | undefined;
      for (const pace of paces) {
        const failed = await attemptAt(pace);
        if (!failed || (!best && !this.#mayDependOnPace(failed.failure))) return failed;
        if (!best || isFurther(failed, best.failed)) best = { pace, failed };
      }
      return best && (await attemptAt(best.pace));
    } finally {
      [this.pace, this.matters] = outer;
    }
  }

  /** Cluster runs have their own clock, and hidden state could make a repetition pass. */
  #mayDependOnPace({ kind, seed, events }: FailureFacts): boolean {
    return this.matters && seed === undefined && events === undefined && kind !== 'divergence';
  }
}

function isFurther(a: FailedAttempt, b: FailedAttempt): boolean {
  const failedRows = ({ failure }: FailedAttempt): number => failure.rows?.length ?? Infinity;
  return a.runs === b.runs ? failedRows(a) < failedRows(b) : a.runs > b.runs;
}
