import type { SuiteOptions } from '../../harness/suite/binding.ts';
import type { Cause as FoundCause } from '../../explain/findings.ts';
import type { DeclaredCase, Measurement, Reach, SuiteFault, TestVerdict } from '../../harness/suite/outcome.ts';
import type { Failure } from '../../explain/failure.ts';
import type { RunTranscript } from '../../explain/run-transcript.ts';
import type { Diagram } from '../../explain/diagram/diagram.ts';

/** The data that passes from one stage to the next: discover -> run -> report. Plain JSON throughout. */

/** Contents of a task's `task.json`. */
export interface TaskManifest {
  readonly title: string;
  /** What a learner has built by solving the task, as a noun phrase. A finished workbook's report lists these. */
  readonly product?: string;
  /** The protocol or family under which this task is listed. Defaults to `subtrack`. */
  readonly track?: string;
  /** The task's subject, such as `Log Replication`. It labels the lesson and is a topic of its interview cards. */
  readonly subtrack: string;
  readonly difficulty: 'intermediate' | 'advanced';
  readonly concepts: readonly string[];
  /** Ids of the prerequisite tasks. */
  readonly needs: readonly string[];
  /** The file that the learner edits, relative to the task's folder. */
  readonly file: string;
  /** The part (module) of a node that the task implements, such as `commitment`. */
  readonly part: string;
  /** The functions that the file must export. `log.termAt` denotes a method of an exported object. */
  readonly exports: readonly string[];
  /** The loop iterations after which one call of the submission is stopped as endless. Defaults to 100 million. */
  readonly iterationsMax?: number;
  /** The messages after which one simulated run is stopped as a storm. Defaults to no limit. */
  readonly messagesMax?: number;
  /**
   * For a capstone (a task whose tests combine several of the learner's solutions): ids of the earlier tasks whose
   * solutions it uses.
   */
  readonly own?: readonly string[];
  /** Coverage goals, such as `elections won`, that the suites must reach when run on the reference solution. */
  readonly reaches?: readonly string[];
  /** The suites included in a learner edition that has only public tests. Defaults to `["unit"]`. */
  readonly publicSuites?: readonly string[];
  /** In such an edition, the points of the tests that it leaves out. Absent if there are none. */
  readonly withheldPoints?: number;
  /** The names of the tests that a class's marking scheme has taken out of `tests`. The suites still register them. */
  readonly omittedTests?: readonly string[];
  /** The order in which the lesson has the learner write the file. */
  readonly steps?: readonly TaskStep[];
  /** Set if no step's tests need a later step, which `grade dev check` then proves with a checkpoint for each. */
  readonly checkpoints?: boolean;
  /**
   * Every hidden test, in the order in which it is shown. The suites must report exactly these. A listed test without a
   * result has not passed, and a result from an unlisted one is a grader error.
   */
  readonly tests: readonly ManifestTest[];
}

export interface TaskStep {
  /** What to write, such as `Handle replies`. */
  readonly title: string;
  /** The exports that the learner writes or extends in this step. */
  readonly functions: readonly string[];
  /** The numbers of the earlier steps whose code this one changes, and doesn't only add to. Their walkthroughs would undo it. */
  readonly replaces?: readonly number[];
  /** The name of the test whose failure the lesson discusses. It is reported before the step's other failures. */
  readonly example?: string;
  /** Makes the step a trap: the lesson plans the failure of `example`, and asks this about it. */
  readonly question?: string;
  /**
   * Ids of the mistakes that a file may have only because this step is not begun. The report leaves them to the first
   * hint, and they never count as weak topics.
   */
  readonly plannedMistakes?: readonly string[];
  /** Copied from the manifest's `checkpoints`, so that a stored result says how its steps were tested. */
  readonly hasCheckpoint?: true;
}

export interface ManifestTest {
  /** Identifies the test in results, mistakes and mutants. */
  readonly name: string;
  /** What people see instead of `name`, if a course has reworded its test. A shipped test has none. */
  readonly title?: string;
  /** The 1-based number of the step that the test checks. */
  readonly step?: number;
  /** File in `hidden/` without `.test.ts`: `unit`, `cluster`, `exhaustive`, or one that was added. */
  readonly suite: string;
  readonly points: number;
  /** Paper and section whose rule it tests. */
  readonly source: string;
  /**
   * Set for an instructor's extra test, listed in a JSON file next to its suite. Its points add to the task's total.
   */
  readonly added?: true;
  /** Names of rows that a correct file may pass or fail before the test's step, because the lesson allows both. */
  readonly openRows?: readonly string[];
  /** How the test ends for the checkpoint before its step. `grade dev outcomes` records it beside the checkpoints. */
  readonly beforeStep?: CheckpointOutcome;
}

/** How a test ends. Empty if it passes. */
export interface CheckpointOutcome {
  /** Unless a table of fixed rows fails: the broken rule's id, the finding, or else the verdict. */
  readonly reason?: string;
  /** For a table: the number of failing rows, apart from `openRows`. `digest` identifies them, and `values` their wrong values. */
  readonly rows?: number;
  readonly digest?: string;
  readonly values?: string;
}

/** A task as found on disk, with the file to be graded. */
export interface Task {
  /** Folder name, such as `task-03-commitment`. */
  readonly id: string;
  /** Absolute path of the task's folder. */
  readonly folder: string;
  readonly manifest: TaskManifest;
  /** Absolute path of the file to be graded: the learner's, the reference, or an alternative solution. */
  readonly submission: string;
  /** Set if the submission is the task's reference, so that a run counts although the reference fails it. */
  readonly isReference?: true;
  /** Set if the submission must run in the sandbox, even among others that need none. */
  readonly isUntrusted?: true;
  /** For a capstone: the earlier tasks whose files it uses. If absent, the references are used. */
  readonly own?: readonly Task[];
  /** Workbook-relative paths of the same file in copies of the task's folder. These are not graded. */
  readonly copies?: readonly string[];
  /** The submitted file, if it has already been read. `submission` is then only a display name. */
  readonly handedIn?: SubmittedSource;
  /** The names of the tests to run, if not all. */
  readonly selectedTests?: readonly string[];
  /** Added to the run's options for this submission alone. */
  readonly options?: Partial<SuiteOptions>;
}

export interface SubmittedSource {
  /** Text of the file, or why it was not read. */
  readonly source: string | LoadProblem;
  /** Names of neighbouring files that were not read. */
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
  /** In a hand-out, the tasks that an earlier version left on disk. They have no tests any more. */
  readonly withdrawn?: readonly Task[];
}

/** A test's outcome. `grader-error` is never presented as the learner's fault. */
export type Verdict = TestVerdict;

export interface TestResult extends ManifestTest {
  readonly verdict: Verdict;
  /**
   * Only the first failing run and those that could become the task's counterexample are shrunk. Other failures than
   * the counterexample may have a shorter `trace` and no story. The counterexample has `path` if it can be
   * repeated, unless a reference was graded.
   *
   * `servers` is the cluster's size, and `example` ends at the failing call or step. In `whole-raft`, `stalledState` ends
   * with the volatile and persistent fields. Without checkpoints, a failing test of a later step that revises written
   * code also names the `unwritten` function.
   */
  readonly failure?: Failure;
  /** Up to a few lines that the code printed during a passing test. */
  readonly output?: readonly string[];
  /** The failing run's diagram, which replaces the trace in stored results. */
  readonly diagram?: Diagram;
  /** Coverage counters: how often situations such as elections or crashes occurred. */
  readonly reach?: Reach;
  /** The trace hash, which is the same on every machine for the same code and seeds. */
  readonly hash?: string;
  /** Runs that were discarded because the reference fails them too. */
  readonly suiteFaults?: readonly SuiteFault[];
  /** Mistakes in how the test is written. Only `grade dev check` looks for them. */
  readonly suiteProblems?: readonly string[];
  /** The test's table rows and scenarios. Only `grade dev check` collects them. */
  readonly cases?: readonly DeclaredCase[];
  /** Only until the task's result is built, which collects them in its `scorecard`. */
  readonly measurements?: readonly Measurement[];
  /** Full transcripts of the runs, from `grade replay`. */
  readonly transcripts?: readonly RunTranscript[];
  /** The number of simulated runs. `events` counts the events in them. */
  readonly runs: number;
  readonly events: number;
}

/** Why a file could not be graded at all: it is missing, too large, does not compile, or lacks an export. */
export interface LoadProblem {
  readonly kind: 'missing' | 'load' | 'too-large' | 'syntax' | 'exports' | 'import';
  /** Says what happened, where, and what to do next. */
  readonly message: string;
  /** For a file that can't be read: `message` without the advice for a learner. */
  readonly reason?: string;
  /** The source lines around the error, with a caret, ready to print. */
  readonly frame?: string;
  /** The row of `frame` that has the caret, and the column at which each row's code starts. Both count from 0. */
  readonly caret?: { readonly row: number; readonly codeStart: number };
  /** The error's 1-based line in the graded file. */
  readonly line?: number;
}

/** An earlier solution by the learner that a capstone replaced with the reference solution. */
export interface ReplacedPart {
  readonly task: string;
  /** Why the learner's part can't be loaded. If both this and `fails` are absent, the part still has stubs. */
  readonly problem?: LoadProblem;
  /** The capstone test that failed because of this part. */
  readonly fails?: { readonly test: string; readonly summary: string; readonly finding?: string };
}

export interface TaskResult {
  /** Folder name, such as `task-03-commitment`. */
  readonly task: string;
  readonly title: string;
  /** Path of the graded file, relative to the workbook. */
  readonly file: string;
  /** Set if the reference was graded in place of the learner's file. */
  readonly reference?: true;
  readonly problem?: LoadProblem;
  /** For a capstone: the learner's earlier parts that were replaced by references, and why. */
  readonly standIns?: readonly ReplacedPart[];
  /** A warning that the code uses a feature that is unavailable in isolation or on the oldest supported Node.js. */
  readonly remark?: string;
  /** Files that were not graded: copies of the task's file and, in isolation, extra files in its folder. */
  readonly ignored?: readonly string[];
  readonly steps?: readonly TaskStep[];
  readonly tests: readonly TestResult[];
  /** Type errors in the learner's own file, most relevant first. Absent if there are none or the file was not checked. */
  readonly typeErrors?: readonly TypeDiagnostic[];
  /** The function that caused the failures, if rerunning the tests identified one. */
  readonly cause?: Cause;
  /**
   * The name of the failed test that `cause`, the report and the hints describe. With checkpoints, it belongs to the
   * first step that doesn't pass, and is absent if that step only reaches stubs.
   */
  readonly counterexample?: string;
  /** The step in whose code the counterexample fails, if that follows its test's step. It is then the current step. */
  readonly blamedStep?: number;
  /** A step that is written and fails, although an earlier one is not written yet. */
  readonly failingLaterStep?: number;
  /** Set for a learner's own reports if the counterexample only shows that the current step is not begun. */
  readonly isPlannedFailure?: true;
  /**
   * Set with `isPlannedFailure` if it is unknown whether the learner has attempted the trap's step. The report then
   * gives both possibilities, and explains the failure as any other.
   */
  readonly mayBeAttempted?: true;
  /** For a learner's own reports, if an edit has broken a step that passed: the step that was current before. */
  readonly reachedStep?: number;
  /** For a learner's own reports: the line of the lesson at which the current step begins. */
  readonly lessonLine?: number;
  /** For a learner's own reports: set if the result was stored by another version of the workbook. */
  readonly otherVersion?: 'earlier' | 'later';
  /** The confirmed common mistakes, most likely first. Absent before diagnosis, and empty if there is none. */
  readonly diagnoses?: readonly Diagnosis[];
  /** If none is confirmed, up to three mistakes whose mutants fail the counterexample alike. Closest first. */
  readonly unconfirmedMistakes?: readonly Diagnosis[];
  /** A solved task's figures without points, if its suites measure any. Less is better, and times are simulated. */
  readonly scorecard?: readonly Measurement[];
  /** Set while tests are still running. Such a result is shown, but never stored. */
  readonly isPartial?: true;
  /** Set if no test ran, because an earlier grading had the same inputs. */
  readonly cached?: true;
  /** The points of the course's tests that this edition leaves out. They are not part of `maxPoints`. */
  readonly withheldPoints?: number;
  readonly points: number;
  readonly maxPoints: number;
}

/** A type error in the graded file, or a call of `notWritten` that remains in a written function. */
export interface TypeDiagnostic {
  /** 1-based. Depending on `kind`, the line of the object literal, the call or the function's declaration. */
  readonly line: number;
  readonly message: string;
  /** Absent if the message is TypeScript's own. `lint` is about code that doesn't do what it appears to. */
  readonly kind?: 'missing-field' | 'missing-await' | 'missing-import' | 'async-function' | 'lint';
  /** The exported functions that contain the line, themselves or in a private helper. */
  readonly functions?: readonly string[];
  /** Set if the error fits the counterexample, so that `line` is a faulty line. */
  readonly isCause?: true;
  /** Whether the code is known to have run in the counterexample. Absent if there is none. */
  readonly hasRun?: boolean;
}

/** A type error before it is compared with the counterexample. */
export interface FoundTypeError extends TypeDiagnostic {
  /** The error takes effect if one of these lines runs. Absent if it does so when the file loads. */
  readonly runsOn?: readonly number[];
}

export interface Cause extends FoundCause {
  /** The 1-based line on which the function starts in the graded file. */
  readonly line?: number;
}

/** A common mistake that fits the evidence. */
export interface Diagnosis {
  /** Id of the mistake, such as `L3-OLD-TERM`. */
  readonly mistake: string;
  /** A one-line description of the mistake. */
  readonly title: string;
  /** The evidence for the mistake, strongest first. */
  readonly signals: readonly MatchedSignal[];
}

export interface MatchedSignal {
  /** The source of the evidence: a failing test or row, a violated rule, the trace, or a slip in the code. */
  readonly kind: 'test' | 'rule' | 'trace' | 'code';
  /** A short description for the learner. */
  readonly says: string;
  /** For kind `code`: the 1-based line in the graded file. */
  readonly line?: number;
}

/** Results of tasks, whether they come from one run or from several. */
export interface Results {
  readonly tasks: readonly TaskResult[];
  /** Set when the grader itself failed; the command then ends with code 3. */
  readonly graderError?: string;
  /** True after Ctrl-C, in which case the results are partial. */
  readonly interrupted?: boolean;
}

export interface RunResult extends Results {
  readonly firstSeed: number;
  /** The value of `--seeds`, or null for each test's default. */
  readonly seeds: number | null;
}

/** The learner's scores by task id. */
export type Progress = Readonly<Record<string, TaskProgress>>;

export interface TaskProgress {
  /** The best score so far. */
  readonly best: number;
  /** Points of the last run. */
  readonly last: number;
  /** The SHA-256 of the file that earned `last`, if recorded. */
  readonly sourceHash?: string;
  /**
   * The current step after the last run; one more than the last step if all pass. `plannedFailure` is set while the
   * step is not begun, and identifies its failure, unless behaviour alone decides that. `reached` is the result's `reachedStep`,
   * or else, if `number` is a blamed step, the first step with a failing test. At a trap, `askedVersion` identifies the
   * code about which the report asked the lesson's question.
   */
  readonly step?: {
    readonly number: number;
    readonly plannedFailure?: string;
    readonly askedVersion?: string;
    readonly reached?: number;
  };
  /** Marks the learner's current task. */
  readonly here?: true;
}
