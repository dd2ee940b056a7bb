import type { Explanation } from '../checkers/linearizability/index.ts';
import type { StopBefore } from '../cluster/calls.ts';
import type { SourceLocation, ThrownError } from '../cluster/fault.ts';
import type { Schedule } from '../cluster/schedule.ts';
import type { Json } from '../kernel/codec.ts';
import type { Stage } from '../protocol/stage.ts';
import type { Scene } from '../transcript/scenes.ts';
import type { Rule } from '../trace/checker.ts';
import type { Facts, Mismatch } from './problem.ts';
import type { CallAction } from '../cluster/trial-data.ts';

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
  readonly error?: ThrownError;
  /** With `NOT-WRITTEN`: the name of the function. */
  readonly unwritten?: string;
  /** With `NOT-WRITTEN` in a table: the functions called by the rows that passed. */
  readonly passedCalls?: readonly string[];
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
  /** Seed of the failing run; absent for tables and scripted schedules. */
  readonly seed?: number;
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
  /** For a run that made no progress: the submission's private state at the waiting servers. */
  readonly stalledState?: readonly string[];
  /** The servers involved in the violation. */
  readonly nodes?: readonly string[];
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
  readonly stopBefore?: StopBefore;
  /** What the learner's code printed with console.log, at most a few lines. */
  readonly output?: readonly string[];
}

/** The fields of a failure that the search for the faulty lines adds or refines. */
export interface LineFindings {
  /** The faulty function, if one was identified. */
  readonly cause?: Cause;
  readonly frame?: CodeFrame;
  /** The number of the event during which the code goes wrong. */
  readonly faultyEvent?: number;
  /** The few events that explain a cluster run's failure. */
  readonly keyEvents?: readonly Scene[];
}

/** The lines of the submission that most likely cause a failure. */
export interface CodeFrame {
  /** One to three lines, most likely first. */
  readonly marks: readonly MarkedLine[];
  /** The first of the submission's functions that ran during the faulty call or event. */
  readonly entry?: string;
  /** The marked lines and their context, in file order. */
  readonly source: readonly { readonly line: number; readonly text: string }[];
  /** A change with which the failing case passes, such as "`index` on line 7 is one higher". */
  readonly passesIf?: string;
}

export interface MarkedLine {
  /** 1-based. */
  readonly line: number;
  /** The function that contains the line, which may be a helper. */
  readonly function: string;
  /** The number of the run's event, or of a table row's call other than the last, in which `notes` were observed. */
  readonly at?: number;
  /** The line's values, state changes and effects. */
  readonly notes: readonly string[];
}

/** Everything needed to replay a run in `grade play`. */
export interface PlayableRun {
  readonly stage: Stage;
  readonly schedule: Schedule;
}

/** An action of the faulty call, or a change made by other handlers while it waited. */
export interface ReportedAction {
  readonly kind?: CallAction['kind'];
  /** The state field that changed. */
  readonly field?: string;
  readonly did: string;
  /** The 1-based line in the learner's file. */
  readonly line?: number;
}

/** A faulty function, with its behaviour (`did`) and the reference's (`should`). */
export interface Cause {
  readonly function: string;
  /** The function, or its group that shares private data, fails even when all other functions are the reference's. */
  readonly isAlone?: true;
  /** The node and event at which the behaviour differed. Absent if only implementation-defined data differs. */
  readonly node?: string;
  readonly event?: string;
  /** The event's number in the run, if the search for the faulty lines confirmed it. */
  readonly eventNumber?: number;
  readonly did?: string;
  readonly should?: string;
  /** `event` as data: its key from `eventKeyOf`, and the reply if the function was handling one. */
  readonly eventKey?: string;
  readonly reply?: Json;
  /** `did` and `should` as data, in the same order. Only the first few are stored. */
  readonly deviations?: readonly Deviation[];
  /** The differing fields of the state or result, plus `disk` for writes. */
  readonly fields?: readonly string[];
  /** The call's actions, if their order may be the bug. */
  readonly order?: readonly ReportedAction[];
}

/** One way in which a call differs from the same call of the reference. Large values are omitted. */
export interface Deviation {
  readonly kind: 'result' | 'state' | 'extra-effect' | 'missing-effect' | 'effect-order';
  /** For `state`: the field, and whether the submission and the reference changed it. */
  readonly field?: string;
  readonly changed?: boolean;
  readonly shouldChange?: boolean;
  /** The submission's value of the field, or the extra or missing effect. */
  readonly value?: Json;
}

/** A row or scenario that a test declares. */
export interface DeclaredCase {
  readonly kind: 'row' | 'scenario';
  /** Absent for generated rows that get a name only when they fail. */
  readonly name?: string;
  readonly tags?: readonly string[];
}

/** A row of a table whose outcome was wrong. */
export interface FailedRow {
  readonly name: string;
  readonly tags?: readonly string[];
  readonly inputs?: Facts;
  readonly mismatch?: Mismatch;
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

/** The full transcript of a run. */
export interface RunTranscript {
  /** The scenario's or model's name. */
  readonly during: string;
  readonly seed?: number;
  /** The number of trace events. `hash` is their SHA-256, which is the same on every machine. */
  readonly events: number;
  readonly hash: string;
  readonly lines: readonly string[];
  /** A condensed form of `lines`, grouped by triggering event. Present only for cluster runs. */
  readonly story?: readonly Scene[];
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
}

/** A run that was discarded because the reference fails it too, which means that the scenario is at fault. */
export interface SuiteFault {
  readonly during: string;
  readonly seed: number;
  readonly summary: string;
}

/** Feedback on a partly written file, from rerunning a test with the reference in place of stubs. */
export interface EarlyCheck {
  readonly written: readonly string[];
  /** The written functions that took part in passing rows or runs. */
  readonly checked: readonly string[];
  /** The rerun's failure, with the written functions and the reference's functions that it called. */
  readonly warning?: Pick<Failure, 'summary' | 'during' | 'got' | 'expected'> & {
    readonly functions: readonly string[];
    readonly standIns: readonly string[];
  };
}

/** A line or statement of the submission that has not run. */
export interface UnreachedCode {
  readonly id: number;
  readonly line: number;
}

/** One message from a test to the runner. `told` carries a run's transcript. */
export type TestLine =
  | { readonly kind: 'early'; readonly test: string; readonly check: EarlyCheck }
  | { readonly kind: 'told'; readonly test: string; readonly run: RunTranscript }
  /** A search by `grade fuzz` is about to check this seed. */
  | { readonly kind: 'case'; readonly test: string; readonly seed: number }
  | { readonly kind: 'coverage'; readonly test: string; readonly unreached: readonly UnreachedCode[] }
  | { readonly kind: 'start'; readonly test: string }
  /**
   * A heartbeat, which resets the watchdog. `done` counts runs, rows or explored states; `of` is the total, if known.
   */
  | { readonly kind: 'alive'; readonly test: string; readonly done: number; readonly of?: number }
  /** The verdict, sent before a search for the faulty function or lines. It stands if no `end` line follows. */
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
    };
