import type { Json } from '../kernel/codec.ts';
import { canonicalText } from '../kernel/plain.ts';

/** Named values that describe a row (test case) of a table-driven test, or its failure. */
export type Facts = Readonly<Record<string, unknown>>;

/** How a row failed, as data. Diagnosis reads this, so messages can be reworded freely. */
export interface Mismatch {
  /**
   * `result` for a wrong return value, `state` for a wrong final state, `error`, `not-written`, or a kind chosen by the
   * row's custom assertion.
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

class MismatchMessage extends String {
  readonly mismatch: Mismatch;

  constructor(message: string, data: Mismatch) {
    super(message);
    this.mismatch = data;
  }
}

/**
 * Attaches a kind and details to the failure message of a row's custom assertion (`judge`). The result is a String
 * object typed as `string`, because suites that combine assertions rely on that return type. Building a new string from
 * it drops the data.
 */
export function mismatch(kind: string, message: string, details?: Facts): string {
  return new MismatchMessage(message, {
    kind,
    ...(details && { details: toBoundedJson(details) }),
  }) as unknown as string;
}

/** Splits an assertion's message into plain text and the data that `mismatch` attached, if any. */
export function splitMessage(message: string | MismatchMessage): {
  readonly got: string;
  readonly mismatch?: Mismatch;
} {
  return message instanceof MismatchMessage
    ? { got: message.toString(), mismatch: message.mismatch }
    : { got: message };
}
