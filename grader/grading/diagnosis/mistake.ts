import type { ChainFacts } from '../../explain/recorder/call-path.ts';
import type { Evidence } from './evidence.ts';

export type { WrongRow } from '../../harness/protocol/observations.ts';
export type { Mutants } from '../workbook/mutant-types.ts';
export type { Checklist, ChecklistItem } from './checklist.ts';
export type { Evidence, RowFilter } from './evidence.ts';

/**
 * A common mistake, in words. Each has its own file, which exports it as `mistake`. The grader recognizes it by how
 * its mutants fail.
 *
 * A shipped mistake needs either `fix` or `hints`, and a `step` unless it is shared between tasks. A hint has at most
 * six lines of 76 columns, and answers no later step. A shared mistake uses no protocol's own words.
 */
export interface Mistake {
  /** Such as `L3-OLD-TERM`; the file is called `l3-old-term.ts`. */
  readonly id: string;
  /** One line on what the code does wrong, printed after "Most likely:". Lower case, without a full stop. */
  readonly title: string;
  /** Marks a course's own mistake. It is named before the shipped ones that fit equally well. */
  readonly added?: true;
  /** What to change, and why. It is the last hint, unless there are `hints`. */
  readonly fix?: string;
  /**
   * A question that doesn't give its answer away, the rule with its paper and section, and the complete fix. A learner
   * is asked the question only if the lesson planned the mistake, because the screen has named any other. Don't
   * invent numbers for it, because the screen shows the learner's own. If a failed row shows its own rule, this one
   * moves to `grade hint --all`. The fix always comes.
   */
  readonly hints?: readonly [question: string, rule: string, fix: string];
  /** The behaviour that the learner observes. */
  readonly symptom?: string;
  /** Why people make this mistake. */
  readonly why?: string;
  /**
   * The last hint by exported function, for a mistake that can be made in several. The report uses the entry of the
   * function that is proven faulty.
   */
  readonly fixes?: Readonly<Record<string, string>>;
  /** The paper and section of the violated rule. */
  readonly source?: string;
  /**
   * In a task with checkpoints: the first step whose text forbids the mistake. Its mutants must fail that step, and it
   * is not mentioned in an earlier one. Its signals see only the tests up to the learner's current step. Omit it if
   * they read one of a course's own tests, which don't run on checkpoints.
   */
  readonly step?: number;
  /**
   * The task's functions that this mistake can affect; defaults to all. The mistake is ruled out if another function is
   * found at fault, or if none of these is at fault or on the failure's chain.
   */
  readonly affects?: readonly string[];
  /**
   * What the title claims about the code, such as an interrupted wait. The mistake is ruled out if the failure has a
   * chain for which this is false.
   */
  readonly fitsChain?: (chain: ChainFacts) => boolean;
  /**
   * Weighted predicates for what the mutants' failures can't tell, such as an event in a run's trace. They name a
   * mistake before a shipped signature does. A signal whose trace or test result is missing doesn't match.
   */
  readonly signals?: readonly EvidenceSignal[];
}

/** A signal for or against a mistake, found in test results or traces. */
export interface EvidenceSignal {
  readonly kind: 'test' | 'rule' | 'trace';
  readonly weight: Weight;
  /** A short description of the observation, shown to the learner. */
  readonly says: string;
  /** Whether the signal is present. */
  readonly seen: (evidence: Evidence) => boolean;
}

/**
 * How strongly a signal indicates its mistake:
 * - 0: the mistake causes this failure, but so do many others
 * - 1: consistent with this mistake, and with others
 * - 2: suggests this mistake
 * - 3: rarely has another cause
 * - 4: has no other known cause
 *
 * Negative weights count equally strongly against it. A mistake is suggested if its matching signals sum to at least 3,
 * and if the counterexample alone matches a signal that is not negative.
 * Unless it is the best match, the counterexample alone must also give it that sum.
 */
export type Weight = -4 | -3 | -2 | -1 | 0 | 1 | 2 | 3 | 4;
