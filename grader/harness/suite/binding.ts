import type { LoadedModule } from '../protocol/node-factory.ts';
import type { CodeHost, Instance } from '../cluster/code-host.ts';
import type { Contract } from './contract/shapes.ts';
import type { RunId } from './lookahead.ts';
import type { EndLine, PassedRun, TestLine } from './outcome.ts';

/** Connects a task's hidden test suite to a submission. The runner supplies it; suites never see it. */
export interface SuiteBinding {
  /** Folder name of the task, such as `task-03-commitment`. */
  readonly task: string;
  /** The name of the node module that the submission implements, such as `commitment`. */
  readonly part: string;
  /** The functions that the contract requires the file to export. `log.termAt` names a method of an exported object. */
  readonly exports: readonly string[];
  /** Absolute path of the file under test, for stack traces only. */
  readonly submissionFile: string;
  /** Set if the submission is the reference itself. Comparing the two would then discard every failing run. */
  readonly isReference?: true | undefined;
  /**
   * Registers a test with the test runner. `body` rejects if the test fails; `warmUp` silently runs it against the
   * reference solution.
   */
  readonly register: (name: string, body: () => Promise<void>, warmUp: () => Promise<void>) => void;
  /** Maps a test's title to its name, and returns a name unchanged. */
  readonly nameOf?: (titleOrName: string) => string;
  readonly emit: (line: TestLine) => void;
  /** Heartbeat, called whenever a call into the submission returns. May run thousands of times a second. */
  readonly onAnswer?: () => void;
  /** Called when a host in this process has loaded the code and wrapped its functions, before it calls any. */
  readonly onLoaded?: () => void;
  /**
   * Loads the code under test. Instances 0, 1 and 2 are separate evaluations of the same
   * file, so that a variable kept at module level in one is not seen by another.
   */
  readonly submission: (instance: Instance) => Promise<LoadedModule>;
  /**
   * For a task that builds on the learner's earlier solutions, those solutions by folder name. They take precedence
   * over the reference solutions.
   */
  readonly own?: Readonly<Record<string, LearnerPart>>;
  /** Executes the submission. Defaults to a host in this process. */
  readonly submissionHost?: CodeHost;
  /** Executes the reference solutions instead of the learner's code. Defaults to a host in this process. */
  readonly reference?: CodeHost;
  /** Executes trials: reruns in which the reference solution handles selected calls, to find the faulty function. */
  readonly onTrial?: CodeHost;
  /** The reference solutions by folder name, which supply the modules that are not under test. */
  readonly references: Readonly<Record<string, () => Promise<LoadedModule>>>;
  /** Whether a test only supplies points, because an earlier step is open. */
  readonly needsOnlyVerdict?: (test: string) => boolean;
  /** The types of the submission's outputs, if they are known. */
  readonly contract?: Contract | undefined;
  /** The limit on messages in one simulated run. */
  readonly messagesMax?: number | undefined;
  /** The seeds that this process checks in a search by `grade fuzz`. */
  readonly fuzzSeeds?: () => Iterable<number>;
  /** Called for one of `fuzzSeeds` if both the submission and the reference fail its case. */
  readonly onDiscardedSeed?: (seed: number) => void;
  /** Set if several processes share the task's tests. */
  readonly sharing?: SharedTests;
  readonly options: SuiteOptions;
}

/** A process's view of the others that run the same submission's tests. */
export interface SharedTests {
  /** Whether this process runs tests out of order, so that the primary one can skip them. */
  readonly isSpeculative: boolean;
  /** Whether the suite's simulated runs are shared too, and not only whole tests. */
  readonly sharesRuns: boolean;
  /** For a speculative process: returns true if no other process has begun the test. */
  readonly claimTest: (test: string) => Promise<boolean>;
  /** For a speculative process: calls `execute` unless the run has been begun, and returns true if it shared a pass. */
  readonly shareRun: (test: string, run: RunId, execute: () => Promise<PassedRun | undefined>) => Promise<boolean>;
  /** Returns the run if it has passed in another process, and would do so here. */
  readonly takeRun: (test: string, run: RunId) => Promise<PassedRun | undefined>;
  /** Returns the result that the test would have in this process, if another one can supply it. */
  readonly takeResult: (test: string) => Promise<EndLine | undefined>;
  /** Call if the running test leaves something behind that can change a later test's result. */
  readonly requireOrder: () => void;
}

/** Returns a distinct URL per instance, so that importing it evaluates the module again. */
export function urlOfInstance(url: string, instance: Instance): string {
  return instance === 0 ? url : `${url}?instance=${instance}`;
}

/** The learner's solution to an earlier task. */
export interface LearnerPart {
  /** Absolute path, for stack traces only. */
  readonly file: string;
  readonly load: (instance: Instance) => Promise<LoadedModule>;
}

/** Returns the absolute paths of all the learner's files. */
export function learnerFilesOf({
  submissionFile,
  own = {},
}: Pick<SuiteBinding, 'submissionFile' | 'own'>): readonly string[] {
  return [submissionFile, ...Object.values(own).map(({ file }) => file)].filter((file) => file !== '');
}

export interface SuiteOptions {
  /** Runs per simulated test; null keeps each test's own number. */
  readonly seeds: number | null;
  /** The first seed; the following runs count up from it. 1 unless fresh seeds were asked for. */
  readonly firstSeed: number;
  /** Skips the scenarios whose names don't contain `query`: in the named test, or else in all tests. */
  readonly scenario?: { readonly query: string; readonly test?: string };
  /** Emits transcripts: `shown` for the failing run after shrinking, `whole` for every run as executed. */
  readonly tell?: 'shown' | 'whole';
  /** Includes the trace with each transcript, for diagrams. */
  readonly traces?: boolean;
  /** Stops testing a submission at its first failure, without shrinking it. */
  readonly untilFailure?: true;
  /** Stops testing a submission at its first failure in this step. The steps run in their order. */
  readonly untilFailureInStep?: number;
  /** Skips the search for the faulty function. */
  readonly withoutCauses?: true;
  /** Explains the current step's failure as early as possible, and no later step's. Verdicts are the same. */
  readonly explainsOneStep?: true;
  /** Skips the search for the faulty lines, and the path. */
  readonly withoutLines?: true;
  /** Records no path, because the code is not the learner's. */
  readonly withoutPaths?: true;
  /** Also records the path of the event or call with this number. */
  readonly pathAt?: number;
  /** Skips the key events and shortens long traces, because no report will show a failing run. */
  readonly withoutReport?: true;
  /** Shrinks no failing run, because only the verdicts matter. */
  readonly withoutShrinking?: true;
  /** Shrinks every failing run, and not only those that a report shows. */
  readonly shrinksAll?: true;
  /** Skips unscripted scenarios and determinism reruns, to check scripts against many seeds quickly. */
  readonly onlyScripts?: true;
  /** Skips the scenarios that have no `search`, and all samples. */
  readonly onlySearches?: true;
  /** Counts the failing runs of each scenario, instead of failing the test. See `reach.ts`. */
  readonly countsHits?: true;
  /** Records all mistakes and cases of the suites. `grade dev check` sets it for the reference. */
  readonly validatesSuites?: true;
  /** Reports the scenarios' situations that the submission misses. `grade dev check` sets it for the correct designs. */
  readonly checksSituations?: true;
  readonly search?: FuzzSearch;
}

/** A search for a failing case, through `seeds` seeds or until it is stopped. */
export interface FuzzSearch {
  /** The number of processes that share the seeds. */
  readonly workers: number;
  /** The seeds of earlier failures, which are checked first. */
  readonly savedSeeds: readonly number[];
}
