import { toBoundedJson, type Json } from '../kernel/json.ts';
import type { Milliseconds } from '../node/node.ts';
import type { WrongFact } from '../trace/wrong-fact.ts';

/** Named values that describe a row (test case) of a table-driven test, or its failure. */
export type Facts = Readonly<Record<string, unknown>>;

/** What a check found wrong. The learner sees `message`; the signals of known mistakes match `kind` and `details`. */
export interface Problem {
  readonly kind: string;
  /**
   * The report's headline. Quote a value with `canonicalText`, so that the report can reformat it. For large values,
   * use `describeDifferences`.
   */
  readonly message: string;
  readonly details?: Facts;
  /**
   * What is wrong, as data. The report shows the lines that produced it, or the condition that kept it from happening.
   * The default is the result in a row without a state, and otherwise whatever the last call did.
   */
  readonly wrong?: WrongFact | undefined;
  /** The call whose outcome is wrong, from 1, if a row's `check` covers several. The example ends there, and shows its path. */
  readonly callNumber?: number;
  /** Replaces the example in the short report, if only part of a long input matters to this problem of a row's `check`. */
  readonly shown?: readonly ShownLine[];
}

/** A line that stands for a row's input. If the input is a run, its events have their times. */
export type ShownLine = string | { readonly at: Milliseconds; readonly text: string };

/** A check returns undefined to pass. It may fail with a bare message if no signal needs a kind. */
export type CheckResult = Problem | string | undefined;

/** Adds a fact to a bare message. The problem has no kind, so signals see it as they would the message alone. */
export function plainProblem(message: string, wrong: WrongFact | undefined): Problem {
  return { kind: '', message, wrong };
}

/** How a row failed, as data. Diagnosis reads this, so messages can be reworded freely. */
export interface Mismatch {
  /**
   * `result` for a wrong return value, `state` for a wrong final state, `error`, `not-written`, or the kind of a
   * `Problem`.
   */
  readonly kind: string;
  /** For `result` and `state`: the path of the first difference, such as `matchIndex.S2`, and both values. */
  readonly field?: string;
  readonly actual?: Json;
  readonly expected?: Json;
  readonly details?: Facts;
}

export function messageOf(problem: Problem | string): string {
  return typeof problem === 'string' ? problem : problem.message;
}

/** Converts a problem to the fields of a failed row: the text for the learner, and the data for diagnosis. */
export function splitProblem(problem: Problem | string): { readonly got: string; readonly mismatch?: Mismatch } {
  if (typeof problem === 'string') return { got: problem };
  const { kind, message, details } = problem;
  if (kind === '' && !details) return { got: message };
  return { got: message, mismatch: { kind, ...(details && { details: toBoundedJson(details) }) } };
}
