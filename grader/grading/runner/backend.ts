import type { HangReport } from '../../harness/suite/hang-report.ts';
import type { Task } from '../results/model.ts';
import type { ChildLine, ClaimReply, Job } from './job.ts';
import type { Limits } from './limits.ts';
import type { Preparation } from './parent/prepare-job.ts';

/** What a runner needs from its platform: files and processes in Node.js, or memory and web workers in a browser. */
export interface Backend {
  /** How many suite processes can run in parallel. */
  readonly cores: number;
  /** Starts a suite process, and enforces the limits from outside it. */
  readonly launch: (limits: Limits, onLine: (line: ChildLine) => void) => SuiteProcess;
  /** Loads the compiler. The resulting function compiles the submissions' current contents. */
  readonly openCompiler: () => Promise<() => Promise<Preparation>>;
  /** Lists the files beside a submission that are not graded. */
  readonly ignoredFiles: (task: Task) => readonly string[];
  /** Removes the compiled files. */
  readonly close: () => void;
}

/**
 * How a child process that runs test suites ended. `over` means that it sent its final message, `silent` that it timed
 * out, and `stopped` that the grader cancelled it.
 */
export interface ChildExit {
  readonly kind: 'over' | 'silent' | 'output-limit' | 'memory' | 'crashed' | 'stopped';
  readonly finalMessage?: Extract<ChildLine, { kind: 'final' }>;
  /** The tail of the child's stdout and stderr. */
  readonly output: string;
  /** After a timeout: where the code hung. */
  readonly hangReport?: HangReport;
}

export interface SuiteProcess {
  readonly pid?: number | undefined;
  /** Runs a job immediately. */
  readonly run: (job: Job) => void;
  /** Loads a job's suites. The child then waits for `start`, without a timeout. */
  readonly preload: (job: Job) => void;
  /** Warms up a preloaded child's JIT by running the tests on the reference solution. */
  readonly warmUp: () => void;
  /** Starts the preloaded job. */
  readonly start: () => void;
  /** Answers the child's latest `claim`. */
  readonly reply: (reply: ClaimReply) => void;
  /** Kills the child and everything it started. */
  readonly stop: () => void;
  /** Resolves when the process has exited. */
  readonly ended: Promise<ChildExit>;
}
