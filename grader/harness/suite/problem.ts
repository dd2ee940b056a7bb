import type { Json } from '../kernel/codec.ts';
import { canonicalText } from '../kernel/plain.ts';

/** Named values that describe a row (test case) of a table-driven test, or its failure. */
export type Facts = Readonly<Record<string, unknown>>;

/** What a check found wrong. The learner sees `message`; the signals of known mistakes match `kind` and `details`. */
export interface Problem {
  readonly kind: string;
  readonly message: string;
  readonly details?: Facts;
}

/** A check returns undefined to pass. It may fail with a bare message if no signal needs a kind. */
export type CheckResult = Problem | string | undefined;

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

/** Values may come from the submission and are stored in results, so their size is limited. */
const VALUE_LENGTH_MAX = 2048;
const FACTS_MAX = 16;

/** Returns a JSON copy of `facts`, without the values that are too long or that JSON cannot represent. */
export function toBoundedJson<T extends object>(facts: T): { readonly [Key in keyof T]?: Json } {
  const entries = Object.entries(facts)
    .slice(0, FACTS_MAX)
    .flatMap(([key, value]): [string, Json][] => {
      try {
        const text = canonicalText(value);
        return value === undefined || text.length > VALUE_LENGTH_MAX ? [] : [[key, JSON.parse(text) as Json]];
      } catch {
        return [];
      }
    });
  return Object.fromEntries(entries) as { readonly [Key in keyof T]?: Json };
}

export function messageOf(problem: Problem | string): string {
  return typeof problem === 'string' ? problem : problem.message;
}

/** Converts a problem to the fields of a failed row: the text for the learner, and the data for diagnosis. */
export function splitProblem(problem: Problem | string): { readonly got: string; readonly mismatch?: Mismatch } {
  if (typeof problem === 'string') return { got: problem };
  const { kind, message, details } = problem;
  return { got: message, mismatch: { kind, ...(details && { details: toBoundedJson(details) }) } };
}
