import type { FailedTestResult } from './counterexample.ts';
import type { Cause } from './model.ts';

/** Tells one bug from the next. Lines, seeds and event numbers are left out, because an unrelated edit changes them. */
export function identifyFailure({ name, verdict, failure }: FailedTestResult, cause: Cause | undefined): string {
  const { rows, during, rule, finding, error } = failure;
  const { kind, field } = rows?.[0]?.mismatch ?? {};
  const symptom = rows ? [name, during, kind, field] : [rule?.id, cause ? undefined : name];
  return JSON.stringify([...symptom, verdict, finding, error?.name, cause?.function, cause?.missing]);
}
