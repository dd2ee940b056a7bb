/* oxlint-disable typescript/no-deprecated */
import type { CheckResult, Facts, Problem } from './problem.ts';
import type { CallOutcome, Row } from './row.ts';

// Supports the deprecated `Row.judge`, which must return a string, in instructors' suites and third-party protocols.

/** Converts a check's result to the return type of `judge`. */
export function toJudgeResult(result: CheckResult): string | undefined {
  return typeof result === 'object' ? mismatch(result.kind, result.message, result.details) : result;
}

/**
 * Returns a String object that is also a `Problem`. Building a new string from it drops the kind and details.
 *
 * @deprecated Return a `Problem` from the row's `check`.
 */
export function mismatch(kind: string, message: string, details?: Facts): string {
  const problem: Problem = { kind, message, ...(details && { details }) };
  return Object.assign(new String(message), problem) as unknown as string;
}

const derivedJudges = new WeakSet<object>();

/** Adds a `judge` that mirrors `check`, because suites may call or replace the `judge` of a row that we build. */
export function withJudge(row: Row): Row {
  if (!row.check) return row;
  const judge = (outcomes: readonly CallOutcome[]): string | undefined => toJudgeResult(row.check?.(outcomes));
  derivedJudges.add(judge);
  return { ...row, judge };
}

/** Runs the row's `check`, or its `judge` if the suite has set one. */
export function runCheckOrJudge(row: Row, outcomes: readonly CallOutcome[]): CheckResult {
  // oxlint-disable-next-line typescript/unbound-method
  const hasOwnJudge = row.judge !== undefined && !derivedJudges.has(row.judge);
  return row.check && !hasOwnJudge ? row.check(outcomes) : row.judge?.(outcomes);
}
