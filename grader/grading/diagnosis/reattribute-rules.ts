import type { Rule } from '../../harness/trace/checker.ts';
import type { Failure } from '../../explain/failure.ts';
import type { TestResult } from '../results/model.ts';

/**
 * Corrects the protocol rule that each failed table test cites. A table row is written for one rule but can fail
 * because of another. Violations in simulated runs are certain and stay unchanged.
 */
export function reattributeRules(tests: readonly TestResult[]): readonly TestResult[] {
  return tests.map((test) => {
    const { failure } = test;
    if (!failure?.rule || failure.kind === 'violation') return test;
    const failures = tests.filter(({ step }) => step === test.step).flatMap((other) => other.failure ?? []);
    return { ...test, failure: { ...failure, rule: selectRule(failure.rule, failure.cause, failures) } };
  });
}

/**
 * Picks a violated rule that governs a field in which the code differs from the reference solution. A rule lists the
 * fields that it governs in `about`.
 */
function selectRule(rule: Rule, cause: Failure['cause'], failures: readonly Failure[]): Rule {
  // Another function's rule may be about another role.
  const violatedRules = failures
    .filter((other) => other.cause?.function === cause?.function)
    .flatMap((other) => other.rule ?? []);
  for (const field of cause?.fields ?? []) {
    const match = [rule, ...violatedRules].find(({ about }) => about?.includes(field));
    if (match) return match;
  }
  return rule;
}
