import type { LaterCode } from '../protocol/later-code.ts';
import type { Explanation } from '../checkers/linearizability/index.ts';
import type { Breakpoint } from '../cluster/calls.ts';
import type { SourceLocation, ThrownError } from '../cluster/code-error.ts';
import type { Schedule } from '../cluster/schedule.ts';
import type { Json } from '../kernel/codec.ts';
import type { LineFindings } from '../../explain/findings.ts';
import type { RunSetup } from '../protocol/stage.ts';
import type { CondensedEvent } from '../../explain/transcript/condense-trace.ts';
import type { TranscriptEntry } from '../../explain/transcript/transcript.ts';
import type { Rule } from '../trace/checker.ts';
import type { Facts, Mismatch } from './problem.ts';
import type { Stall } from '../../explain/explain-stall.ts';
import type { EntryPlace } from '../trace/checker.ts';
import type { WrongFact } from '../trace/wrong-fact.ts';

export type { Cause, Deviation, LineFindings, Place, ReportedAction } from '../../explain/findings.ts';

/**
 * The messages that a hidden test sends to the runner: one JSON line per event, written synchronously so that a hang or
 * crash loses nothing before it.
 */

/** A rule of a paper that a run broke. */
export type BrokenRule = Rule;

/** Everything a learner needs to see about one failing test. */
export interface Failure extends LineFindings {
  /** One plain sentence: what went wrong. */
  readonly summary: string;
  /** The violated rule, if a checker or a table-driven test names one. */
  readonly rule?: BrokenRule;
  /**
   * The code of a problem other than a violated rule, such as `NOT-WRITTEN` (an unimplemented function) or `G-NONDET`
   * (nondeterminism).
   */
  readonly finding?: string;
  /** What the check found wrong, as data. A course's check need not say. */
  readonly wrong?: WrongFact;
  /** In `whole-raft`: the lesson step whose code the run used. */
  readonly laterCode?: LaterCode;
  readonly error?: ThrownError;
  /** With `NOT-WRITTEN`: the name of the function. */
  readonly unwritten?: string;
  /** With `NOT-WRITTEN` in a table: the functions called by the rows that passed. */
  readonly passedCalls?: readonly string[];
  /** A function that the contract declares synchronous, and whose promise was misused or left waiting in this test. */
  readonly asyncFunction?: string;
  /** Tags of the scenario that failed. */
  readonly tags?: readonly string[];
  /** The file failed to load, so every test fails in the same way. */
  readonly atLoad?: true;
  readonly got?: string;
  readonly expected?: string;
  /** The name of the failing table-test row, scenario or model. */
  readonly during?: string;
  /** All failed rows of the table, starting with the one described here. */
  readonly rows?: readonly FailedRow[];
  /** The number of the table's rows, including those that pass. */
  readonly rowCount?: number;
  /** For a table row: `schedule` in the shorter form that the main report shows. */
  readonly example?: readonly ExampleLine[];
  /**
   * Set if `example` lists the steps of a script that the submission returned. No line of code ran during them, so the
   * failure has no cause, place or path.
   */
  readonly isScript?: true;
  /** A table row's `because`, if neither it nor `rule` is about this failure, as with an error. */
  readonly purpose?: string;
  /** Seed of the failing run; absent for tables and scripted schedules. */
  readonly seed?: number;
  /** A part of `during`, for `--scenario`. Set if the seed alone may replay another run of the test. */
  readonly scenario?: string;
  readonly servers?: number;
  /** How many events the shown run has, and the event (counted from 1) at which the rule broke. */
  readonly events?: number;
  readonly step?: number;
  /** The number of events before shrinking. */
  readonly shrunkFrom?: number;
  /** The number of states explored before the failure was found. */
  readonly states?: number;
  /** The encoded trace up to the violation, for diagnosis and diagrams. Only the tail of a long run is included. */
  readonly trace?: Json;
  /** A readable summary of the run's significant events. */
  readonly schedule?: readonly string[];
  /** How a cluster run violated the rule: `summary` without the event number or the rule's name. */
  readonly violation?: string;
  /** For a run that made no progress: the stuck server's situation, and then its last changed private fields. */
  readonly stalledState?: readonly string[];
  /** The servers involved in the violation. */
  readonly nodes?: readonly string[];
  readonly offendingEntry?: EntryPlace;
  readonly location?: SourceLocation;
  /** For a linearizability violation, the operations that contradict each other. */
  readonly history?: Explanation;
  /**
   * If the node combines several of the learner's solutions, the tasks (folder names) for which substituting the
   * reference solution makes every run pass.
   */
  readonly culprits?: readonly string[];
  /** The data needed to replay the run. Absent if the failure did not come from a cluster run. */
  readonly playable?: PlayableRun;
  /** The call at which the debugger should break. Set only while debugging. */
  readonly stopBefore?: Breakpoint;
  /** What the learner's code printed with console.log, at most a few lines. */
  readonly output?: readonly string[];
}

/** Everything needed to replay a run in `grade play`. */
export interface PlayableRun {
  readonly stage: RunSetup;
  readonly schedule: Schedule;
}

/** A row or scenario that a test declares. */
export interface DeclaredCase {
  readonly kind: 'row' | 'scenario';
  /** Absent for generated rows that get a name only when they fail. */
  readonly name?: string;
  readonly tags?: readonly string[];
}

/** A line that describes a table row's state or one of its calls. */
export interface ExampleLine {
  /** The call's number, counted from 1, if the row has several calls. */
  readonly call?: number;
  /** If the line describes several consecutive calls, the number of the last. `call` is the first. */
  readonly lastCall?: number;
  readonly text: string;
  /** For the state: each field's part of `text`, which starts with the field's name. */
  readonly fields?: readonly string[];
}

/** A row of a table whose outcome was wrong. */
export interface FailedRow {
  readonly name: string;
  readonly tags?: readonly string[];
  readonly inputs?: Facts;
  readonly mismatch?: Mismatch;
  /** If the compared values are long, only their differing parts, one per line. */
  readonly difference?: { readonly got: string; readonly expected: string };
  readonly got?: string;
  readonly expected?: string;
}

/**
 * The verdicts that a test can report. It reports resource limits and process crashes for an isolated submission; if
 * the suite's own process dies, the runner assigns the verdict.
 */
export type TestVerdict =
  | 'pass'
  | 'fail'
  | 'learner-error'
  | 'timeout'
  | 'memory'
  | 'output-limit'
  | 'crashed'
  | 'not-run'
  | 'grader-error';

/**
 * Coverage counters: how often notable situations occurred, such as elections, truncations or crashes between effects.
 */
export type Reach = Readonly<Record<string, number>>;

/** The coverage counter for explorations that hit their bound. They pass, and the report marks them as incomplete. */
export const INCOMPLETE_EXPLORATIONS = 'explorations cut at their bound';

/**
 * The failure text for a protocol implementation that never commits in task 15's comparison. Some correct solutions
 * stall under that task's faults.
 */
export const NO_PROGRESS = 'stack made no progress';

/** A figure of the submission beside the reference's. Either is null if its runs did not finish. */
export interface Measurement {
  readonly label: string;
  /** Absent for a count. */
  readonly unit?: 'ms';
  readonly value: number | null;
  readonly reference: number | null;
  /** Set if the submission has itself measured two systems. `value` is then the first's figure, and `reference` the second's. */
  readonly systems?: readonly [string, string];
  /** With `systems`: how the first compares with the second, run by run. Absent if the runs did not finish. */
  readonly relation?: 'less' | 'more' | 'same' | 'mixed';
}

/** The full transcript of a run. */
export interface RunTranscript {
  /** The scenario's or model's name. */
  readonly during: string;
  readonly seed?: number;
  /** The number of trace events. `hash` is their SHA-256, which is the same on every machine. */
  readonly events: number;
  readonly hash: string;
  /** Text that is printed as it is. A cluster run has `entries` instead. */
  readonly lines: readonly string[];
  readonly entries?: readonly TranscriptEntry[];
  /** A condensed form of `entries`, grouped by triggering event. */
  readonly story?: readonly CondensedEvent[];
  /** The encoded trace, if requested. */
  readonly trace?: Json;
  readonly ending?: RunEnding;
}

/** The violation or error that ended a run. */
export interface RunEnding {
  readonly summary: string;
  readonly rule?: BrokenRule;
  readonly got?: string;
  readonly expected?: string;
  /** The servers involved. */
  readonly nodes: readonly string[];
  /**
   * Whether the last event violated an invariant. Otherwise an expectation was unmet, or the code threw after that
   * event.
   */
  readonly isEvent: boolean;
  readonly offendingEntry?: EntryPlace;
  /** For an unmet expectation, where the run is stuck. */
  readonly stall?: Stall;
}

/** A run that was discarded because the reference fails it too, which means that the scenario is at fault. */
export interface SuiteFault {
  readonly during: string;
  readonly seed: number;
  readonly summary: string;
}

/** A line or statement of the submission that has not run. */
export interface UnreachedCode {
  readonly id: number;
  readonly line: number;
}

/** One message from a test to the runner. `told` carries a run's transcript. */
export type TestLine =
  | { readonly kind: 'told'; readonly test: string; readonly run: RunTranscript }
  /** A search by `grade fuzz` is about to check this seed. */
  | { readonly kind: 'case'; readonly test: string; readonly seed: number }
  /** This seed's fuzz case doesn't count, because the reference fails it too. */
  | { readonly kind: 'discarded'; readonly test: string; readonly seed: number }
  | { readonly kind: 'coverage'; readonly test: string; readonly unreached: readonly UnreachedCode[] }
  | { readonly kind: 'start'; readonly test: string }
  /**
   * A heartbeat, which resets the watchdog. `done` counts runs, rows or explored states; `of` is the total, if known.
   */
  | { readonly kind: 'alive'; readonly test: string; readonly done: number; readonly of?: number }
  /** The verdict, sent before measurements or a search for the faulty code. It stands if no `end` line follows. */
  | { readonly kind: 'ended'; readonly test: string; readonly verdict: TestVerdict; readonly failure?: Failure }
  | {
      readonly kind: 'end';
      readonly test: string;
      readonly verdict: TestVerdict;
      readonly failure?: Failure;
      /** What the code printed in a test that passed, at most a few lines. */
      readonly output?: readonly string[];
      readonly reach?: Reach;
      /** The number of simulated runs; `events` is their total event count. */
      readonly runs: number;
      readonly events: number;
      /**
       * A hash of the traces that were checked for determinism. It is the same on every machine for the same code and
       * seeds.
       */
      readonly hash?: string;
      readonly suiteFaults?: readonly SuiteFault[];
      readonly suiteProblems?: readonly string[];
      readonly cases?: readonly DeclaredCase[];
      readonly measurements?: readonly Measurement[];
    };

/** A test's final result. */
export type EndLine = Extract<TestLine, { kind: 'end' }>;

/** Everything that a passing run adds to its test's record. */
export interface PassedRun {
  readonly events: number;
  readonly reach: Reach;
  /** Only a repeated run contributes to the test's hash. */
  readonly hash?: string;
}
