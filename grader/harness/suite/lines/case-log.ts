import type { Reproducer } from '../cause/trials.ts';
import type { Call } from '../fixture.ts';
import type { Failure } from '../outcome.ts';

/** The test cases that ran on one submission, saved so that the search for the faulty lines can rerun them. */
export interface CaseLog {
  readonly rows: LoggedRow[];
  readonly failedTests: FailedTest[];
}

export interface LoggedRow {
  /** The position of the row's test in its suite. Unselected tests add their rows last. */
  readonly testIndex: number;
  readonly calls: readonly Call[];
  readonly hasPassed: boolean;
  readonly reproduce: Reproducer;
}

export interface FailedTest {
  readonly name: string;
  readonly failure: Failure;
  readonly reproduce: Reproducer;
  /** For a shrunk run, the original. */
  readonly unshrunk?: Reproducer | undefined;
}
