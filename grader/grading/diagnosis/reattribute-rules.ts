import type { BrokenRule, Failure } from '../../harness/suite/outcome.ts';
import type { TestResult } from '../results/model.ts';

/**
 * Corrects the protocol rule that each failed table test cites. A table row is written for one rule but can fail
 * because of another. Violations in simulated runs are certain and stay unchanged.
 */
export function reattributeRules(tests: readonly TestResult[]): readonly TestResult[] {
  return tests.map((test) => {
    const failures = tests.filter(({ step }) => step === test.step).flatMap(({ failure }) => failure ?? []);
    const rule = test.failure && selectRule(test.failure, failures);
    return test.failure && rule ? { ...test, failure: { ...test.failure, rule } } : test;
  });
}

/**
 * Picks a violated rule that governs a field in which the code differs from the reference solution. A rule lists the
 * fields that it governs in `about`. Only failures of simulated runs have a `step`.
 */
function selectRule({ rule, step, cause }: Failure, failures: readonly Failure[]): BrokenRule | undefined {
  if (!rule || step !== undefined) return rule;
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
