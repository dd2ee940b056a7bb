import type { LoadedModule } from '../protocol/kit.ts';
import type { Holder, Instance } from './holder.ts';
import type { TestLine } from './outcome.ts';

/** How the runner ties a hidden suite to the code under test. A suite never sees it. */
export interface SuiteBinding {
  /** Folder name of the task, such as `task-03-commitment`. */
  readonly task: string;
  /** Which part of the node the submission supplies, such as `commitment`. */
  readonly part: string;
  /** What the contract asks the file to export, each a function; `log.termAt` is one of an exported object. */
  readonly exports: readonly string[];
  /** Absolute path of the file under test, for stack traces only. */
  readonly submissionFile: string;
  /** Registers a test with the engine; the body rejects when the test fails. `practise` does the same with the reference, and nobody hears of it. */
  readonly register: (name: string, body: () => Promise<void>, practise: () => Promise<void>) => void;
  readonly emit: (line: TestLine) => void;
  /** The code under test has answered something: a sign of life, many thousand times a second. */
  readonly onAnswer?: () => void;
  /**
   * Loads the code under test. Instances 0, 1 and 2 are separate evaluations of the same
   * file, so that a variable kept at module level in one is not seen by another.
   */
  readonly submission: (instance: Instance) => Promise<LoadedModule>;
  /** In a capstone, the learner's own solutions of earlier tasks by folder name: they go before the references. */
  readonly own?: Readonly<Record<string, OwnPart>>;
  /** Whoever holds the code, where that is not this realm. */
  readonly holder?: Holder;
  /** Whoever holds the reference in the place of all that the learner has written, where that is not this realm either. */
  readonly reference?: Holder;
  /** Whoever holds the code with its reference behind it, for trials, where that is not this realm either. */
  readonly onTrial?: Holder;
  /** The reference solutions by folder name, to stand in for the parts not under test. */
  readonly references: Readonly<Record<string, () => Promise<LoadedModule>>>;
  readonly options: SuiteOptions;
}

/** Another evaluation of the same module, for all instances but the first. */
export function ofInstance(url: string, instance: Instance): string {
  return instance === 0 ? url : `${url}?instance=${instance}`;
}

/** An earlier task's solution, by the same hand as the submission. */
export interface OwnPart {
  /** Absolute path, for stack traces only. */
  readonly file: string;
  readonly load: (instance: Instance) => Promise<LoadedModule>;
}

/** Absolute paths of all files that are the learner's. */
export function filesOf({ submissionFile, own = {} }: Pick<SuiteBinding, 'submissionFile' | 'own'>): readonly string[] {
  return [submissionFile, ...Object.values(own).map(({ file }) => file)].filter((file) => file !== '');
}

export interface SuiteOptions {
  /** Runs per simulated test; null keeps each test's own number. */
  readonly seeds: number | null;
  /** The first seed; the following runs count up from it. 1 unless fresh seeds were asked for. */
  readonly firstSeed: number;
  /** Tell runs in full: what failed as it is shown (shrunk), or every run as it was. */
  readonly tell?: 'shown' | 'whole';
  /** Hand on the traces of told runs too, for pictures. */
  readonly traces?: boolean;
  /** For whoever only asks whether code is right: a submission's tests end with the first failure, which is not shrunk. */
  readonly untilFailure?: true;
  /** For whoever asks only which tests fail, and how: nobody looks for the function at fault. */
  readonly withoutCauses?: true;
  /** For whoever tries the scripts of scenarios from very many seeds: no other scenario is run, and no run repeated. */
  readonly onlyScripts?: true;
  /** Validate the suites themselves while these submission files run. `grade dev check` lists the references. */
  readonly validateWith?: readonly string[];
}
