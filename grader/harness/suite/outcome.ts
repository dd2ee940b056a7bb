import type { Explanation } from '../checkers/linearizability/index.ts';
import type { StopBefore } from '../cluster/calls.ts';
import type { SourceLocation, ThrownError } from '../cluster/fault.ts';
import type { Schedule } from '../cluster/schedule.ts';
import type { Json } from '../kernel/codec.ts';
import type { Stage } from '../protocol/stage.ts';
import type { Scene } from '../telling/story.ts';
import type { Rule } from '../trace/checker.ts';
import type { Facts, Mismatch } from './mismatch.ts';
import type { Doing } from '../cluster/trial-data.ts';

/**
 * What a hidden test says while it runs: one JSON line per event, written
 * synchronously, so that a hang or a crash loses nothing that came before it.
 * Plain data only; whoever holds the other end of the pipe is the judge.
 */

/** A rule of a paper that a run broke. */
export type BrokenRule = Rule;

/** Everything a learner needs to see about one failing test. */
export interface Failure {
  /** One plain sentence: what went wrong. */
  readonly summary: string;
  /** The rule that broke, when a checker or a table row names one. */
  readonly rule?: BrokenRule;
  /** A named finding that is not a paper's rule: `NOT-WRITTEN`, `G-NONDET`, `G-HIDDEN-STATE`, `G-ALIAS`, ... */
  readonly finding?: string;
  readonly error?: ThrownError;
  /** With `NOT-WRITTEN`: the name of the function. */
  readonly unwritten?: string;
  /** Tags of the scenario that failed. */
  readonly tags?: readonly string[];
  /** The file could not even be loaded: whatever is tested, this is what comes of it. */
  readonly atLoad?: true;
  readonly got?: string;
  readonly expected?: string;
  /** What was being tried: the table's row, the scenario's name, or the explored model's. */
  readonly during?: string;
  /** Every row of the table that failed, the one shown first. */
  readonly rows?: readonly FailedRow[];
  /** Seed of the failing run; absent for tables and scripted schedules. */
  readonly seed?: number;
  readonly servers?: number;
  /** How many events the shown run has, and the event (counted from 1) at which the rule broke. */
  readonly events?: number;
  readonly step?: number;
  /** Events of the run as it was met, before it was shrunk to the shown one. */
  readonly shrunkFrom?: number;
  /** States that were explored until this was found. */
  readonly states?: number;
  /**
   * The shown run's trace up to the violation, as `decode` reads it: evidence for the diagnosis
   * and for pictures. Of a run that could not be made short, only the end.
   */
  readonly trace?: Json;
  /** The schedule, one narrated line per event that matters. */
  readonly schedule?: readonly string[];
  /** Servers that had a hand in the broken rule. */
  readonly nodes?: readonly string[];
  readonly location?: SourceLocation;
  /** Where what clients saw is not linearizable: the few operations that contradict each other. */
  readonly history?: Explanation;
  /** In a capstone, the tasks (folder names) for which it is enough to put the reference in the place of the learner's part: then every run goes right. */
  readonly culprits?: readonly string[];
  /** The function at fault, found by trying; absent where nothing was found. */
  readonly cause?: Cause;
  /** The shown run, to be played again; absent for what is no run of nodes. */
  readonly playable?: PlayableRun;
  /** Where a debugger has to stop to see it happen; while somebody debugs only. */
  readonly stopBefore?: StopBefore;
  /** What the learner's code printed with console.log, at most a few lines. */
  readonly output?: readonly string[];
}

/** All that it takes to play a run again by hand. */
export interface PlayableRun {
  readonly stage: Stage;
  readonly schedule: Schedule;
}

/** Something that the function did, or that others did while it waited. */
export interface Done {
  readonly kind?: Doing['kind'];
  /** The state field that changed. */
  readonly field?: string;
  readonly did: string;
  /** In the learner's file, from 1. */
  readonly line?: number;
}

/** A function at fault, and what it did where the reference does something else. */
export interface Cause {
  readonly function: string;
  /** It fails with the reference all around it, or around it and those that share its data: nobody else has a part in it. */
  readonly isAlone?: true;
  /** At which node, and what had come; absent where nothing of it can be told in the contract's words. */
  readonly node?: string;
  readonly event?: string;
  readonly did?: string;
  readonly should?: string;
  /** `event` as data: its key from `eventKeyOf`, and the reply if the function was handling one. */
  readonly eventKey?: string;
  readonly reply?: Json;
  /** `did` and `should` as data, in the same order. Only the first few are stored. */
  readonly deviations?: readonly Deviation[];
  /** Names of what differs: fields of the state or the answer, and `disk`. */
  readonly fields?: readonly string[];
  /** All that the call did, where its order may be the mistake. */
  readonly order?: readonly Done[];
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
  /** Absent for rows that a verb names only when they fail. */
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
 * Verdicts that a test can give about itself. Where the code is in a process of its own, that one is watched and
 * ended as well; about an end of everything the runner judges.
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

/** How often each thing worth reaching was reached: elections, truncations, crashes between effects, ... */
export type Reach = Readonly<Record<string, number>>;

/** What is reached by a search that ended before everything was tried: it passes, and the report says so. */
export const CUT = 'explorations cut at their bound';

/** Said of one of task 15's stacks that never commits: some correct designs don't get through its bad weather. */
export const NO_PROGRESS = 'stack made no progress';

/** A run in full, for whoever wants to see every step. */
export interface ToldRun {
  /** The scenario's or model's name. */
  readonly during: string;
  readonly seed?: number;
  /** How many events the trace has, and sha-256 over them: the same on every machine. */
  readonly events: number;
  readonly hash: string;
  readonly lines: readonly string[];
  /** The same to be read by people, without what hardly ever matters; absent for what is no run of nodes. */
  readonly story?: readonly Scene[];
  /** Its events, as `decode` reads them, where they were asked for. */
  readonly trace?: Json;
  readonly ending?: RunEnding;
}

/** What went wrong in a run. */
export interface RunEnding {
  readonly summary: string;
  readonly rule?: BrokenRule;
  readonly got?: string;
  readonly expected?: string;
  /** Servers that had a hand in it. */
  readonly nodes: readonly string[];
  /** Whether the last event did it; otherwise something had not come about by then, or the code failed after it. */
  readonly isEvent: boolean;
}

/** A run that went wrong with the reference too: its scenario was at fault, and it did not count. */
export interface SuiteFault {
  readonly during: string;
  readonly seed: number;
  readonly summary: string;
}

export type TestLine =
  | { readonly kind: 'told'; readonly test: string; readonly run: ToldRun }
  | { readonly kind: 'start'; readonly test: string }
  /** A sign of life: so many of its runs or rows are over; in an exploration, whose end nobody knows, so many states were seen. Resets the watchdog. */
  | { readonly kind: 'alive'; readonly test: string; readonly done: number; readonly of?: number }
  /** How the test ended, while it is still being found out why: this stands if nothing comes after it. */
  | { readonly kind: 'ended'; readonly test: string; readonly verdict: TestVerdict; readonly failure?: Failure }
  | {
      readonly kind: 'end';
      readonly test: string;
      readonly verdict: TestVerdict;
      readonly failure?: Failure;
      /** What the code printed in a test that passed, at most a few lines. */
      readonly output?: readonly string[];
      readonly reach?: Reach;
      /** Simulated runs, and events in them. */
      readonly runs: number;
      readonly events: number;
      /** Over the traces of the runs that were done twice: the same on every machine for the same code and seeds. */
      readonly hash?: string;
      readonly suiteFaults?: readonly SuiteFault[];
      readonly suiteProblems?: readonly string[];
      readonly cases?: readonly DeclaredCase[];
    };
