import { counterexampleOf, type FailedTestResult } from '../results/counterexample.ts';
import { isNotWritten } from '../results/verdicts.ts';
import type { Diagnosis, LoadProblem, TaskResult } from '../results/model.ts';

/** The classification of a task's latest result, which determines what `grade hint` shows. */
export type Advice =
  | { readonly kind: 'passed' }
  | { readonly kind: 'not-loaded'; readonly problem: LoadProblem }
  | { readonly kind: 'not-written' }
  /** The run was interrupted before any test failed. */
  | { readonly kind: 'unfinished' }
  /** A known mistake matches. `diagnosis` is the most likely one. */
  | { readonly kind: 'mistake'; readonly diagnosis: Diagnosis; readonly others: readonly Diagnosis[] }
  /** No known mistake matches the counterexample. */
  | { readonly kind: 'counterexample'; readonly test: FailedTestResult };

/** Derives the advice from a task's latest result. */
export function adviceFor(result: TaskResult): Advice {
  const { problem, tests, diagnoses = [] } = result;
  if (problem) return { kind: 'not-loaded', problem };
  if (tests.every(({ verdict }) => verdict === 'pass')) return { kind: 'passed' };
  const [diagnosis, ...others] = diagnoses;
  if (diagnosis) return { kind: 'mistake', diagnosis, others };
  const test = counterexampleOf(result);
  if (test) return { kind: 'counterexample', test };
  return { kind: tests.some(isNotWritten) ? 'not-written' : 'unfinished' };
}
