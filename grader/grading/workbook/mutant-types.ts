import type { SetupStep } from '../../harness/explore/model.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { PuzzleText } from './puzzle.ts';

/** What a `mutants.ts` exports as `mutants`. Each entry has the fields of only one kind of mutant. */
export type Mutants = readonly (Without<Mutant, UnnamedMutant> | Without<UnnamedMutant, Mutant>)[];

type Without<Kind, Other> = Kind & Partial<Record<Exclude<keyof Other, keyof Kind>, never>>;

/** Edits that introduce a bug into correct code. */
interface MutantBase {
  /** Name of the correct solution in `accepted/` to mutate. Defaults to the reference solution. */
  readonly design?: string;
  /** A suite that kills the mutant. Where `--brief` stops at the first failure, it runs this suite first. */
  readonly firstSuite?: string;
  /**
   * In a task with checkpoints: the step by which the bug must show. Later steps' tests don't run. It defaults to
   * the mistake's step, with the exceptions that `inheritedStep` in `teaching/authoring/variants.ts` describes.
   */
  readonly step?: number;
  readonly edits: readonly Edit[];
  /**
   * The same bug in that step's checkpoint, if `edits` don't fit there. Empty if it takes a later step's code. A mutant
   * of the reference is also applied to that checkpoint, and each mistake needs one mutant that fits it.
   */
  readonly checkpointEdits?: readonly Edit[];
}

/**
 * The author's definition of a puzzle. Its hints are generated, and `grade dev puzzles` searches for its solution. Add
 * `--again` after changing `setup`, the edits or the protocol.
 */
export interface PuzzlePlan extends PuzzleText {
  /** Steps played before the player takes over. By default the nodes have only started. */
  readonly setup?: readonly OpeningStep[];
}

/**
 * A setup step as in the model checker, except that a client request (`ask`) needs no message: the default is the
 * first request that interactive play would offer.
 */
export type OpeningStep =
  | Exclude<SetupStep, { do: 'ask' | 'inject' }>
  | { readonly do: 'ask'; readonly node: NodeId; readonly message?: unknown };

/** A mutant for a catalogued mistake. The suites must kill it, and the diagnosis must identify the mistake. */
export interface Mutant extends MutantBase {
  /** The mistake's id, such as `L3-OLD-TERM`. */
  readonly mistake: string;
  /**
   * Marks a second mutant: the same mistake, written in another way. A mistake with signals needs one, so that they
   * can't depend on one spelling.
   */
  readonly second?: true;
  /**
   * Marks code that `grade dev mistake` took from a file, which may be a student's. It runs only in the sandbox, is put
   * into no checkpoint, and is never published.
   */
  readonly untrusted?: true;
  /** Offers the mutant as a puzzle, in which a player chooses steps until a rule is violated. */
  readonly puzzle?: PuzzlePlan;
}

/** A mutant for a bug outside the catalogue. The suites must kill it; no diagnosis is required. */
export interface UnnamedMutant extends MutantBase {
  /** A short description of the bug. */
  readonly about: string;
  /**
   * Names of tests. At least one of them must kill the mutant. Only these run, up to the first failure, and not in a
   * checkpoint. That makes many variants of one bug affordable.
   */
  readonly killedBy?: readonly string[];
}

/** Replaces a snippet that must occur in the code exactly once. Layout and comments may differ. */
export interface Edit {
  /** Empty to replace the whole file. */
  readonly find: string;
  readonly replace: string;
}
