import type { Reproducer } from '../cause/trials.ts';
import type { Candidate, Priority } from '../counterexamples.ts';

/** The test cases that ran on one submission, saved so that the search for the faulty lines can rerun them. */
export interface CaseLog {
  readonly rows: LoggedRow[];
  readonly failedTests: FailedTest[];
  /** The first run of each scenario, if it passed. */
  readonly passedRuns: LoggedRun[];
  /** Set if the log lacks the task's tables and scenarios. */
  readonly isPartial?: boolean;
  /** Returns the priority of a test's failure. */
  readonly priorityOf: (test: string) => Priority;
  /** Whether a test only supplies points, because an earlier step is open. */
  readonly needsOnlyVerdict?: (test: string) => boolean;
}

export interface LoggedRow {
  /** The position of the row's test in its suite. Unselected tests add their rows last. */
  readonly testIndex: number;
  readonly calls: readonly { readonly call: string }[];
  readonly hasPassed: boolean;
  readonly reproduce: Reproducer;
}

export interface LoggedRun {
  readonly events: number;
  readonly reproduce: Reproducer;
}

export interface FailedTest extends Candidate {
  readonly name: string;
  readonly reproduce: Reproducer;
  /** Set if the fault is known, so that a search for repairs could only mark correct lines. */
  readonly isExplained?: boolean;
  /** For a shrunk run, the original. */
  readonly unshrunk?: Reproducer | undefined;
}
