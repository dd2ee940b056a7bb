import { selectShard, type Shard } from '../../base/shard.ts';
import type { LoadedMistake } from '../../grading/diagnosis/load-mistakes.ts';
import type { Task, TaskResult } from '../../grading/results/model.ts';
import type { SuiteOptions } from '../../harness/suite/binding.ts';
import type { Recognition } from './recognition.ts';

/**
 * Code graded in place of a learner's submission in order to test the suites. Its kind determines the expected result:
 * - `starter`: the stub that learners get; must fail as not written.
 * - `reference`, `accepted`: the official solution or an alternative, together called designs; must pass.
 * - `mutant`: a design with a catalogued mistake injected; must fail with that diagnosis.
 * - `unnamed-mutant`: a mutant whose bug is not catalogued; must fail.
 * - `mix`: the reference combined with designs of the earlier tasks that it builds on; must pass.
 * - `checkpoint`: the reference as it is after a step; must pass exactly the steps so far.
 * - `do-nothing`: empty bodies, constants or returned arguments; must earn no points.
 */
export interface Variant {
  readonly kind:
    | 'starter'
    | 'reference'
    | 'accepted'
    | 'mutant'
    | 'unnamed-mutant'
    | 'mix'
    | 'checkpoint'
    | 'do-nothing';
  /**
   * `reference`, or a file name in `accepted/` without its extension. For a mix, a list of the earlier tasks' designs.
   */
  readonly design: string;
  /** For a mutant: the injected mistake's id, whether it is a second mutant (see `Mutant.second`), and its file. */
  readonly planted?: { readonly mistake: string; readonly second: boolean; readonly file: string };
  /** For a mutant: its mistake, if the catalogue has it. */
  readonly mistake?: LoadedMistake | undefined;
  /** For an unnamed mutant: a description of the bug. */
  readonly about?: string;
  /** Marks a mutant that is graded only up to its first failing test, and not diagnosed. */
  readonly isKillOnly?: true;
  /** See `UnnamedMutant.killedBy`. */
  readonly killedBy?: readonly string[];
  /** See `Mutant.firstSuite`. */
  readonly firstSuite?: string | undefined;
  /** A checkpoint's step, or the step by which a mutant must fail. A mutant runs no later tests. */
  readonly step?: number | undefined;
  /** Marks a mutant of that step's checkpoint. The last step's is the reference. */
  readonly isInCheckpoint?: boolean;
  /** Marks a mutant that fails before its mistake's step, where a learner's report doesn't name that mistake. */
  readonly isEarly?: true;
  /** See `CheckpointEntry.shows`. */
  readonly shows?: readonly RegExp[] | undefined;
  /** Marks a variant that `--brief` leaves out. */
  readonly isForFullCheck?: true;
  /** The task, with the variant as its submission. */
  readonly task: Task;
}

/** The result of grading a variant: code with a known expected outcome, such as a correct solution or a mutant. */
export interface GradedVariant {
  readonly variant: Variant;
  /** As a learner gets it, unless only the verdicts are needed. */
  readonly result: TaskResult;
  /** For a mutant that is diagnosed. */
  readonly recognition?: Recognition;
  /** For the reference solution: messages about unknown tests, table-test rows and tags in the mistake definitions. */
  readonly mistakeProblems?: readonly string[];
}

/** Options that skip a failure's explanation, and keep its verdict and its signature. */
export const VERDICTS_ONLY: Partial<SuiteOptions> = {
  withoutReport: true,
  withoutCauses: true,
  withoutShrinking: true,
};

/** Returns the variant's task, with the options with which `grade dev check` grades it. */
export function taskToCheck(variant: Variant): Task {
  const { kind, task } = variant;
  const options: Partial<SuiteOptions> = {
    ...failureOptionsOf(variant),
    // The suites check their own definitions while they run on correct code.
    ...(kind === 'reference' && { validatesSuites: true }),
    ...((kind === 'reference' || kind === 'accepted') && { checksSituations: true }),
  };
  return { ...task, options };
}

function failureOptionsOf(variant: Variant): Partial<SuiteOptions> {
  const { kind, step, isKillOnly, task } = variant;
  if (isKillOnly) return { ...VERDICTS_ONLY, untilFailure: true };
  // An unnamed mutant gets no diagnosis, so its first failure in its own step decides everything.
  if (kind === 'unnamed-mutant') return { ...VERDICTS_ONLY, ...(step !== undefined && { untilFailureInStep: step }) };
  if (kind === 'do-nothing' || needsOnlySignature(variant)) return VERDICTS_ONLY;
  const mayFailAnyStep = !task.manifest.checkpoints || (kind === 'mutant' && step === undefined);
  // Otherwise the variant is graded as a learner's file is.
  return mayFailAnyStep ? { withoutReport: true, shrinksAll: true } : { explainsOneStep: true };
}

/** Whether the mutant's diagnosis is the same without traces and without the faulty function. */
export function needsOnlySignature({ mistake }: Variant): boolean {
  return mistake !== undefined && !mistake.signals && !mistake.affects && !mistake.fitsChain;
}

/** The reference and the starter go first, because they reveal a malformed suite, or a test that needs no code. */
export function isGradedFirst({ kind }: Variant): boolean {
  return kind === 'reference' || kind === 'starter';
}

/** The reference validates the suites, and the checkpoints' points are compared with each other. */
const IN_EVERY_SHARD: ReadonlySet<Variant['kind']> = new Set(['starter', 'reference', 'checkpoint']);

/** Selects a task's variants for `--shard`. A mistake's mutants share a shard, because `mistakeWarnings` needs them all. */
export function shardVariants(shard: Shard | null, variants: readonly Variant[]): readonly Variant[] {
  const divided = variants.filter(({ kind }) => !IN_EVERY_SHARD.has(kind));
  const groups = Map.groupBy(divided, (variant) => variant.planted?.mistake ?? variant);
  const selected = new Set(selectShard(shard, [...groups.values()]).flat());
  return variants.filter((variant) => IN_EVERY_SHARD.has(variant.kind) || selected.has(variant));
}
