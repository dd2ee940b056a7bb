import type {
  Cause as FoundCause,
  DeclaredCase,
  Failure,
  Reach,
  SuiteFault,
  TestVerdict,
  ToldRun,
} from '../harness/suite/outcome.ts';
import type { Diagram } from './diagram.ts';

/** The data that passes from one stage to the next: discover -> run -> report. Plain JSON throughout. */

/** Contents of a task's `task.json`. */
export interface TaskManifest {
  readonly title: string;
  readonly subtrack: string;
  readonly difficulty: 'intermediate' | 'advanced';
  readonly concepts: readonly string[];
  /** Folder names of the tasks that this one builds on. */
  readonly needs: readonly string[];
  /** The file that the learner edits, relative to the task's folder. */
  readonly file: string;
  /** Which part of the node it supplies, such as `commitment`. */
  readonly part: string;
  /** Names that the file must export, each a function; `log.termAt` is one of an exported object. */
  readonly exports: readonly string[];
  /** In a capstone, the folder names of the tasks whose parts are the learner's own too. */
  readonly own?: readonly string[];
  /** What its suites must reach with the reference, in the words of `reachOf`: a suite that never gets there proves nothing. */
  readonly reaches?: readonly string[];
  /** Suites that are handed out even where only public tests are: `["unit"]` unless given. */
  readonly publicSuites?: readonly string[];
  /** Every hidden test, in the order in which it is shown. The suites must report exactly these. */
  readonly tests: readonly ManifestTest[];
}

export interface ManifestTest {
  readonly name: string;
  /** File in `hidden/` without `.test.ts`: `unit`, `cluster`, `exhaustive`, or one that was added. */
  readonly suite: string;
  readonly points: number;
  /** Paper and section whose rule it tests. */
  readonly source: string;
  /** Not one of the workbook's own: it is listed in a file beside its suite, and its points come on top. */
  readonly added?: true;
}

/** A task as found on disk, with the file to be graded. */
export interface Task {
  /** Folder name, such as `task-03-commitment`. */
  readonly id: string;
  /** Absolute path of the task's folder. */
  readonly folder: string;
  readonly manifest: TaskManifest;
  /** Absolute path of the file to be graded: the learner's, the reference, or another design. */
  readonly submission: string;
  /** In a capstone, the earlier tasks with the learner's own files; references unless given. */
  readonly own?: readonly Task[];
  /** The same file in copies of the task's folder, which nobody grades; relative to the workbook. */
  readonly copies?: readonly string[];
  /** What somebody has handed in for it, where that has been read already: then `submission` only says what to call it. */
  readonly handedIn?: HandedIn;
}

export interface HandedIn {
  /** Text of the file, or why it was not read. */
  readonly source: string | LoadProblem;
  /** Names of what lay beside it and was not looked at. */
  readonly ignored: readonly string[];
}

/** A task whose `task.json` can't be used, and why. */
export interface BrokenTask {
  readonly id: string;
  readonly message: string;
}

/** The tasks of a workbook, in the order of their numbers. */
export interface Discovery {
  readonly tasks: readonly Task[];
  readonly broken: readonly BrokenTask[];
}

/** A closed set. `grader-error` is our fault and is never shown as the learner's. */
export type Verdict = TestVerdict;

export interface TestResult {
  readonly name: string;
  readonly suite: string;
  readonly source: string;
  readonly points: number;
  readonly verdict: Verdict;
  readonly failure?: Failure;
  /** What the code printed in a test that passed, at most a few lines. */
  readonly output?: readonly string[];
  /** The failing run drawn, where the result is kept without its trace. */
  readonly diagram?: Diagram;
  readonly reach?: Reach;
  readonly hash?: string;
  /** Runs that went wrong with the reference too, and did not count. */
  readonly suiteFaults?: readonly SuiteFault[];
  /** Mistakes in how the test is written. Only `grade dev check` looks for them. */
  readonly suiteProblems?: readonly string[];
  /** The rows and scenarios of the test. Only `grade dev check` collects them. */
  readonly cases?: readonly DeclaredCase[];
  /** Runs told in full, where that was asked for. */
  readonly told?: readonly ToldRun[];
  readonly runs: number;
  readonly events: number;
}

/** Why a file could not be graded at all: it is missing, too large, does not compile, or lacks an export. */
export interface LoadProblem {
  readonly kind: 'missing' | 'load' | 'too-large' | 'syntax' | 'exports' | 'import';
  /** Says what happened, where, and what to do next. */
  readonly message: string;
  /** Lines of source around the place, with a caret, ready to print. */
  readonly frame?: string;
  /** The place's line in the graded file, from 1. */
  readonly line?: number;
}

export interface StandIn {
  readonly task: string;
  /** What keeps the learner's part from being loaded. Without this and `fails`, it isn't written yet. */
  readonly problem?: LoadProblem;
  /** A test that fails with the learner's part, and not for the graded file: with the reference it goes on. */
  readonly fails?: { readonly test: string; readonly summary: string };
}

export interface TaskResult {
  readonly task: string;
  readonly title: string;
  /** Path of the graded file, relative to the workbook. */
  readonly file: string;
  readonly problem?: LoadProblem;
  /** In a capstone, the tasks whose reference stood in for the learner's own part, and why. */
  readonly standIns?: readonly StandIn[];
  /** What of the code can't work in isolation, where courses grade, though it may work here. */
  readonly remark?: string;
  /** What was not looked at: the same file in copies of the task's folder, and in isolation what lies beside the graded file. */
  readonly ignored?: readonly string[];
  readonly tests: readonly TestResult[];
  /** Where something fails: what TypeScript knows to be wrong in the file. Absent where that is nothing, or nobody looked. */
  readonly typeSlips?: readonly TypeSlip[];
  /** The function at fault, found by trying; absent where nothing was found. */
  readonly cause?: Cause;
  /** Which common mistakes the failures most likely come from, best first; absent before diagnosis, empty when none fits. */
  readonly diagnoses?: readonly Diagnosis[];
  readonly points: number;
  readonly maxPoints: number;
}

/** Something that TypeScript knows to be wrong, in its own words. */
export interface TypeSlip {
  /** In the graded file, from 1. */
  readonly line: number;
  readonly message: string;
}

export interface Cause extends FoundCause {
  /** Where the function begins in the graded file, from 1. */
  readonly line?: number;
}

/** A common mistake that fits the evidence. */
export interface Diagnosis {
  /** Id of the mistake, such as `L3-OLD-TERM`. */
  readonly mistake: string;
  /** One line that names it. */
  readonly title: string;
  /** What speaks for it, the weightiest first; at least one is not of kind `code`. */
  readonly signs: readonly Sign[];
}

export interface Sign {
  /** A failing test or row, a broken rule, what the trace shows, or what the syntax tree shows. */
  readonly kind: 'test' | 'rule' | 'trace' | 'code';
  /** One short phrase for people. */
  readonly says: string;
  /** With `code`: the line in the graded file, from 1. */
  readonly line?: number;
}

/** Results of tasks, whether they come from one run or from several. */
export interface Results {
  readonly tasks: readonly TaskResult[];
  /** Set when the grader itself failed; the command then ends with code 3. */
  readonly graderError?: string;
  /** True after Ctrl-C: the results are those known until then. */
  readonly interrupted?: boolean;
}

export interface RunResult extends Results {
  readonly firstSeed: number;
  readonly seeds: number | null;
}

/** What the learner has reached, by task's folder name. */
export type Progress = Readonly<Record<string, TaskProgress>>;

export interface TaskProgress {
  /** Most points ever reached. */
  readonly best: number;
  /** Points of the last run. */
  readonly last: number;
  /** Set where the learner is at work: the path goes on from there. */
  readonly here?: true;
}
