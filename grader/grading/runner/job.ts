import { join } from 'node:path';
import type { SuiteOptions } from '../../harness/suite/binding.ts';
import type { RunId } from '../../harness/suite/lookahead.ts';
import type { EndLine, TestLine, PassedRun } from '../../harness/suite/outcome.ts';
import type { LineFindings } from '../../explain/findings.ts';
import type { HangReport } from '../../harness/suite/hang-report.ts';
import type { HostCommand } from '../isolate/sandbox.ts';
import type { HostLimits } from '../isolate/host-process.ts';
import type { ManifestTest, TaskStep } from '../results/model.ts';

/** File descriptor on which the child writes its lines: the first after the three standard ones. */
export const MESSAGE_FD = 3;

/** The work for a child process that runs test suites, sent as the first JSON line on its stdin. */
export interface Job {
  /** Folder of the compiled suites and submissions. */
  readonly folder: string;
  readonly options: SuiteOptions;
  /** Load the suites, then wait for `GO`. Submissions may be recompiled until then. */
  readonly waitsForStart?: boolean;
  /** Set if several processes share the tests of the job's only unit (`parent/speculation.ts`). */
  readonly role?: 'primary' | 'speculative';
  /** If set, each submission runs in its own process instead of in the suite process. */
  readonly isolation?: Isolation;
  /** Set by `grade debug`, which runs a single test. */
  readonly debug?: DebugMode;
  /** URLs of the compiled reference solutions, by solution folder. */
  readonly references: Readonly<Record<string, string>>;
  readonly units: readonly JobUnit[];
}

/** Debugging takes two runs: one counts the calls to the learner's code, and the next pauses before a chosen call. */
export type DebugMode =
  /** Writes the number of each step's first call to `file`, where it survives a hang. */
  | { readonly do: 'count'; readonly file: string }
  /** The module at `breakpointUrl` has the `debugger` statement. Port 0 picks a free port. */
  | { readonly do: 'stop'; readonly call: number; readonly breakpointUrl: string; readonly port: number };

/** The command and resource limits for the processes that execute submissions. */
export interface Isolation {
  readonly host: HostCommand;
  readonly limits: HostLimits;
}

/** A unit is one submission together with its task's suites. */
export interface JobUnit {
  readonly task: string;
  /** The node module that the task implements, such as `commitment`. */
  readonly part: string;
  readonly exports: readonly string[];
  /** All the task's tests, including those that this process doesn't run. */
  readonly tests: readonly ManifestTest[];
  readonly steps?: readonly TaskStep[] | undefined;
  readonly messagesMax?: number | undefined;
  readonly submissionFile: string;
  readonly isReference?: true | undefined;
  /** URL of the compiled submission: a module, or in isolation a script. */
  readonly submission: string;
  /**
   * For tests that combine several of the learner's solutions: the source paths and compiled URLs of the earlier ones,
   * by task id.
   */
  readonly own: Readonly<Record<string, { readonly file: string; readonly url: string }>>;
  readonly suites: readonly JobSuite[];
  /** The first step that has failed in an earlier process. */
  readonly openStep?: number | undefined;
  /** Added to the job's options. */
  readonly options?: Partial<SuiteOptions> | undefined;
}

export function optionsOfUnit(job: Pick<Job, 'options'>, unit: Pick<JobUnit, 'options'>): SuiteOptions {
  return { ...job.options, ...unit.options };
}

/**
 * The suite that shares nothing with a task's others: it has its own log of failures, and its own instances of the
 * learner's modules. So another process can run it as a whole, and explain its failures unless the suites share a sandbox.
 */
export const SEPARATE_SUITE = 'exhaustive';

/** Command: start the tests of a waiting job. */
export const GO = 'go';
/** Command: warm up the JIT by running the tests on the reference solution until `GO` arrives. */
export const WARM_UP = 'warm-up';
/** Command: report where the suite thread hangs. */
export const REPORT_HANG = 'report-hang';

/** A process with a `role` has reached this test, and waits for a `ClaimReply`. */
export interface TestClaim {
  readonly kind: 'claim';
  readonly suite: string;
  readonly test: string;
  readonly acceptsFailure: boolean;
}

/** A process has reached this simulated run, and waits for a `ClaimReply`. */
export interface RunClaim {
  readonly kind: 'claim-run';
  readonly suite: string;
  readonly test: string;
  readonly run: RunId;
  /** Whether the process would do the run for another one, and then send `run-ended`. */
  readonly isEarly: boolean;
}

/** The answer to a claim, sent as JSON. */
export interface ClaimReply {
  readonly mustRun: boolean;
  /** The test's result, if the primary process needn't run it. */
  readonly result?: EndLine;
  /** The run, if it has passed in another process. */
  readonly passed?: PassedRun;
}

export interface JobSuite {
  readonly name: string;
  /** Tests still to be run; the suite may register others, which are left out. */
  readonly tests: readonly string[];
}

/** The file name of a unit's suite in the job's folder, without the extension. */
export function suiteStem(unit: number, suite: string): string {
  return `${unit}-${suite}`;
}

/** The path of a compiled suite. Importing it registers its tests. */
export function suiteFile(folder: string, unit: number, suite: string): string {
  return join(folder, `${suiteStem(unit, suite)}.suite.mjs`);
}

/** A message from the suite process, sent as one JSON line. */
export type ChildLine =
  | { readonly kind: 'registered'; readonly unit: number; readonly suite: string; readonly test: string }
  /** The submission's top-level code is running. If the process dies before `loaded`, no test can run. */
  | { readonly kind: 'loading'; readonly unit: number }
  | { readonly kind: 'loaded'; readonly unit: number }
  /** The process is waiting for a debugger. `url` is absent if the inspector could not be opened. */
  | { readonly kind: 'waiting'; readonly unit: number; readonly url?: string }
  /** The code under test has responded recently, or runs in a separate process with its own timeout. */
  | { readonly kind: 'heartbeat' }
  /** The reply to `REPORT_HANG`. */
  | { readonly kind: 'stuck'; readonly hangReport: HangReport }
  /** Preloading is complete, and the process is waiting for `GO`. */
  | { readonly kind: 'preloaded' }
  | TestClaim
  | RunClaim
  /** The early run that was claimed last has ended. Without `passed`, it is left to the process that reaches it. */
  | { readonly kind: 'run-ended'; readonly passed?: PassedRun }
  /** The running test may affect later ones, so the primary process must run them. */
  | { readonly kind: 'order-required'; readonly includesSeparateSuite: boolean }
  | { readonly kind: 'test'; readonly unit: number; readonly suite: string; readonly line: TestLine }
  /** The faulty lines of a failed test. Sent before the `end` line that settles the counterexample, or the last one. */
  | { readonly kind: 'located'; readonly unit: number; readonly test: string; readonly findings: LineFindings }
  /** The final message. */
  | {
      readonly kind: 'final';
      /** Why the worker thread ended early, if it did. */
      readonly died?: 'memory' | 'crashed';
      /** Suites that threw while registering their tests, which is a bug in the suite. */
      readonly suiteLoadErrors: readonly { readonly unit: number; readonly suite: string; readonly message: string }[];
    };

/** A message about one unit. */
export type UnitLine = Extract<ChildLine, { readonly unit: number }>;

/** Returns null for a line that is not a protocol message. */
export function parseLine(text: string): ChildLine | null {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' && value !== null && 'kind' in value ? (value as ChildLine) : null;
  } catch {
    return null;
  }
}
