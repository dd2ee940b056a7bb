import type { ExclusiveUnion } from '../../base/utility-types.ts';
import type { Breakpoint } from '../cluster/calls.ts';
import type { Fault, SourceLocation } from '../cluster/code-error.ts';
import type { Schedule } from '../cluster/schedule.ts';
import type { Rule, EntryPlace } from '../trace/checker.ts';
import type { RunSetup } from '../protocol/run-setup.ts';
import type { Sides } from '../protocol/value-differences.ts';
import type { WrongFact } from '../trace/wrong-fact.ts';
import type { Facts, Mismatch } from './problem.ts';

/** What the harness has established about a failed test. `Failure` in `explain/` adds the explanation. */
export type FailureFacts = ExclusiveUnion<RowFacts | CheckFacts | RunFacts | DivergenceFacts | LoadFacts | AbortFacts>;

export type RunFacts = ViolationFacts | StallFacts | ThrowFacts | LimitFacts;

interface CommonFacts {
  /** One plain sentence: what went wrong. */
  readonly summary: string;
  /**
   * The code of a problem other than a violated rule, such as `NOT-WRITTEN` (an unimplemented function) or `G-NONDET`
   * (nondeterminism).
   */
  readonly finding?: string;
  /** What is wrong, as data. A course's check need not say. */
  readonly wrong?: WrongFact;
  readonly location?: SourceLocation;
  /** The seed of the simulated run or the generated case. */
  readonly seed?: number;
  /** What the learner's code printed with console.log, at most a few lines. */
  readonly output?: readonly string[];
  /** The call at which the debugger should break. Set only while debugging. */
  readonly stopBefore?: Breakpoint;
}

/** Where in its test a failure occurred. */
interface Setting {
  /** The name of the row, scenario or model. */
  readonly during: string;
  /** The cluster's size, if a run was simulated. */
  readonly servers?: number;
  /** A part of `during`, for `--scenario`. Set if the seed alone may replay another run of the test. */
  readonly scenario?: string;
  /** The number of states that the model checker had explored. */
  readonly states?: number;
  /**
   * If the node combines several of the learner's solutions, the tasks (folder names) for which substituting the
   * reference solution makes every run pass.
   */
  readonly culprits?: readonly string[];
}

interface Difference {
  readonly got?: string;
  readonly expected?: string;
}

/** Set if the submission threw. */
type Thrown = Pick<Fault, 'error' | 'unwritten'>;

/** Rows of a table failed. The other fields describe the first of `rows`. */
export interface RowFacts extends CommonFacts, Setting, Difference, Thrown {
  readonly kind: 'row';
  readonly rows: readonly FailedRow[];
  /** The number of the table's rows, including those that pass. */
  readonly rowCount?: number;
  readonly rule?: Rule;
  /** The row's `because`, if neither it nor `rule` is about this failure, as with an error. */
  readonly purpose?: string;
  /** Set if `summary` says only that the row failed. */
  readonly isSummaryNeutral?: true;
  /** With `NOT-WRITTEN`: the functions called by the rows that passed. */
  readonly passedCalls?: readonly string[];
}

/** A single call or check failed, such as a call that builds a test's inputs, or a model's goal. */
export interface CheckFacts extends CommonFacts, Setting, Difference, Thrown {
  readonly kind: 'check';
  readonly rule?: Rule;
}

export interface CommonRunFacts extends CommonFacts, Setting {
  readonly servers: number;
  /** The number of events up to the failure. `shrunkFrom` is their number before shrinking. */
  readonly events: number;
  readonly shrunkFrom?: number;
  /** Tags of the scenario. */
  readonly tags?: readonly string[];
  readonly playable?: PlayableRun;
}

interface BrokenRuleFacts extends CommonRunFacts, Difference {
  readonly rule: Rule;
  /** How the run broke the rule: `summary` without the event's number or the rule's name. */
  readonly violation: string;
  /** The servers involved. */
  readonly nodes: readonly string[];
  readonly offendingEntry?: EntryPlace;
}

/** An event of a run broke an invariant. */
export interface ViolationFacts extends BrokenRuleFacts {
  readonly kind: 'violation';
  /** The event's number, counted from 1. */
  readonly event: number;
}

/** A run missed an expectation or a deadline. */
export interface StallFacts extends BrokenRuleFacts {
  readonly kind: 'stall';
}

/** The submission threw, or never returned, in an event of a run. */
export interface ThrowFacts extends CommonRunFacts, Thrown {
  readonly kind: 'throw';
  /** The scenario's or model's name. `during` adds the event that the node was handling. */
  readonly runName?: string;
}

/** A run was stopped at its limit on messages or events. */
export interface LimitFacts extends CommonRunFacts, Difference {
  readonly kind: 'limit';
  readonly finding: 'MESSAGE-STORM' | 'LIVELOCK';
}

/** The same input gave another outcome in a fresh instance of the submission, so it keeps data outside its state. */
export interface DivergenceFacts extends CommonFacts, Setting, Difference {
  readonly kind: 'divergence';
  readonly finding: 'G-HIDDEN-STATE';
  /** `got` and `expected` as reports show them, if they quote values. */
  readonly formatted?: Sides;
  readonly rule?: Rule;
  /** The length of the run, if one was repeated. */
  readonly events?: number;
}

/** The file failed to load, so every test fails in the same way. */
export interface LoadFacts extends CommonFacts, Thrown {
  readonly kind: 'load';
}

/** The test could not finish: its process ended, it was not run, or the grader itself failed. */
export interface AbortFacts extends CommonFacts {
  readonly kind: 'abort';
  /** Set if the process died for no known reason, so that the machine may be at fault. */
  readonly hasProcessDied?: true;
}

/** A row of a table whose outcome was wrong. */
export interface FailedRow {
  readonly name: string;
  readonly tags?: readonly string[];
  readonly inputs?: Facts;
  readonly mismatch?: Mismatch;
  /** The compared value, such as `result of quorumMatch`. Absent if a check has described the failure itself. */
  readonly about?: string;
  /** If the compared values are long, only their differing parts, one per line. `whole` has both values if they have no parts in common to compare. */
  readonly difference?: Sides & { readonly whole?: Sides };
  /** `got` and `expected` as reports show them, if the values are short but `mismatch` can't store them. */
  readonly formatted?: Sides;
  readonly got?: string;
  readonly expected?: string;
}

/** Everything needed to replay a run in `grade play`. */
export interface PlayableRun {
  readonly runSetup: RunSetup;
  readonly schedule: Schedule;
}
