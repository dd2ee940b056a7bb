import type { Failure } from '../harness/suite/outcome.ts';
import { isNotWritten } from '../results/is-not-written.ts';
import type { Cause, Diagnosis, LoadProblem, TaskResult, TestResult } from '../results/model.ts';

/** What there is to say to somebody who asks for a hint. */
export type Advice =
  | { readonly kind: 'passed' }
  | { readonly kind: 'not-loaded'; readonly problem: LoadProblem }
  | { readonly kind: 'not-written' }
  /** Interrupted before anything had failed. */
  | { readonly kind: 'unfinished' }
  /** The diagnoses, the most likely first. */
  | { readonly kind: 'mistake'; readonly diagnosis: Diagnosis; readonly others: readonly Diagnosis[] }
  /** No known mistake fits, but the function at fault is known; this failure says best which rule it breaks. */
  | { readonly kind: 'cause'; readonly cause: Cause; readonly test: TestResult; readonly failure: Failure }
  /** No known mistake fits; this is the failure to look at. */
  | { readonly kind: 'unknown'; readonly test: TestResult; readonly failure: Failure };

/**
 * How surely a failure's rule is the one that the mistake breaks. What broke in a run did break; a row says what it was written for, and may
 * fail over something else, so the test counts in which the most rows do.
 */
function trustIn({ step, rows = [] }: Failure): number {
  return step === undefined ? rows.length : Number.MAX_SAFE_INTEGER;
}

/** Reads the advice out of the last result of a task. */
export function adviceFor({ problem, tests, cause, diagnoses = [] }: TaskResult): Advice {
  if (problem) return { kind: 'not-loaded', problem };
  if (tests.every(({ verdict }) => verdict === 'pass')) return { kind: 'passed' };
  const [diagnosis, ...others] = diagnoses;
  if (diagnosis) return { kind: 'mistake', diagnosis, others };
  const failed = tests.flatMap((test) => {
    const isOpen = test.verdict === 'pass' || test.verdict === 'not-run' || isNotWritten(test);
    return test.failure && !isOpen ? [{ test, failure: test.failure }] : [];
  });
  const [caused] = failed
    .filter(({ failure }) => cause && failure.cause?.function === cause.function)
    .sort((a, b) => trustIn(b.failure) - trustIn(a.failure));
  if (cause && caused) return { kind: 'cause', cause, ...caused };
  // A broken rule of a paper says more than a wrong value.
  const [worst] = [...failed.filter(({ failure }) => failure.rule), ...failed];
  if (worst) return { kind: 'unknown', ...worst };
  return { kind: tests.some(isNotWritten) ? 'not-written' : 'unfinished' };
}
