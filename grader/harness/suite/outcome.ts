import type { FailureFacts } from './failure-facts.ts';

/**
 * The messages that a hidden test sends to the runner: one JSON line per event, written synchronously so that a hang or
 * crash loses nothing before it.
 */

/** A row or scenario that a test declares. */
export interface DeclaredCase {
  readonly kind: 'row' | 'scenario';
  /** Absent for generated rows that get a name only when they fail. */
  readonly name?: string;
  readonly tags?: readonly string[];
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

/** Identifies a run whose transcript was requested. `RunTranscript` in `explain/` adds its events. */
export interface TranscriptHead {
  /** The scenario's or model's name. */
  readonly during: string;
  readonly seed?: number;
  /** The number of trace events. `hash` is their SHA-256, which is the same on every machine. */
  readonly events: number;
  readonly hash: string;
  /** Text that is printed as it is. Empty for a cluster run. */
  readonly lines: readonly string[];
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

/** One message from a test to the runner. */
export type TestLine =
  | { readonly kind: 'transcript'; readonly test: string; readonly run: TranscriptHead }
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
  | { readonly kind: 'ended'; readonly test: string; readonly verdict: TestVerdict; readonly failure?: FailureFacts }
  | {
      readonly kind: 'end';
      readonly test: string;
      readonly verdict: TestVerdict;
      readonly failure?: FailureFacts;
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
