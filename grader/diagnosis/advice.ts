import type { Failure } from '../harness/suite/outcome.ts';
import { isNotWritten } from '../results/is-not-written.ts';
import type { Cause, Diagnosis, LoadProblem, TaskResult, TestResult } from '../results/model.ts';

/** The classification of a task's latest result, which determines what `grade hint` shows. */
export type Advice =
  | { readonly kind: 'passed' }
  | { readonly kind: 'not-loaded'; readonly problem: LoadProblem }
  | { readonly kind: 'not-written' }
  /** The run was interrupted before any test failed. */
  | { readonly kind: 'unfinished' }
  /** A known mistake matches. `diagnosis` is the most likely one. */
  | { readonly kind: 'mistake'; readonly diagnosis: Diagnosis; readonly others: readonly Diagnosis[] }
  /** No known mistake matches, but the function at fault is known. `failure` best shows which rule it violates. */
  | { readonly kind: 'cause'; readonly cause: Cause; readonly test: TestResult; readonly failure: Failure }
  /** Neither the mistake nor the function is known. `failure` is the one to investigate. */
  | { readonly kind: 'unknown'; readonly test: TestResult; readonly failure: Failure };

/**
 * Ranks how reliably a failure identifies the violated rule. A violation at a `step` of a simulated run is certain. A
 * table-test row cites the rule it was written for but may fail for another reason, so table tests rank by their number
 * of failed rows.
 */
function ruleConfidence({ step, rows = [] }: Failure): number {
  return step === undefined ? rows.length : Number.MAX_SAFE_INTEGER;
}

/** Derives the advice from a task's latest result. */
export function adviceFor({ problem, tests, cause, diagnoses = [] }: TaskResult): Advice {
  if (problem) return { kind: 'not-loaded', problem };
  if (tests.every(({ verdict }) => verdict === 'pass')) return { kind: 'passed' };
  const [diagnosis, ...others] = diagnoses;
  if (diagnosis) return { kind: 'mistake', diagnosis, others };
  const failed = tests.flatMap((test) => {
    const isIgnored = test.verdict === 'pass' || test.verdict === 'not-run' || isNotWritten(test);
    return test.failure && !isIgnored ? [{ test, failure: test.failure }] : [];
  });
  const [attributed] = failed
    .filter(({ failure }) => cause && failure.cause?.function === cause.function)
    .sort((a, b) => ruleConfidence(b.failure) - ruleConfidence(a.failure));
  if (cause && attributed) return { kind: 'cause', cause, ...attributed };
  // A violated rule is more informative than a wrong value.
  const [mostInformative] = [...failed.filter(({ failure }) => failure.rule), ...failed];
  if (mostInformative) return { kind: 'unknown', ...mostInformative };
  return { kind: tests.some(isNotWritten) ? 'not-written' : 'unfinished' };
}
