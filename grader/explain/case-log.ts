import type { SuiteBinding } from '../harness/suite/binding.ts';
import type { Reproducer } from './cause/trials.ts';
import type { Candidate, Priority } from './counterexamples.ts';

/** The tests that one submission has failed, saved so that they can be rerun with instrumented code. */
export interface CaseLog {
  readonly failedTests: FailedTest[];
  /** Set if the log lacks the task's tables. */
  readonly isPartial?: boolean;
  /** Returns the priority of a test's failure. */
  readonly priorityOf: (test: string) => Priority;
}

/** A binding whose failures are compared with each other, and later rerun to find the faulty lines, if it has `cases`. */
export interface LoggedBinding extends SuiteBinding {
  readonly cases?: CaseLog;
}

export interface FailedTest extends Candidate {
  readonly name: string;
  readonly reproduce: Reproducer;
  /** Set if the fault is known, so that a search could only blame correct code. */
  readonly isExplained?: boolean;
}
