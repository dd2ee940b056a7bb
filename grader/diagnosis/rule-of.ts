import type { BrokenRule, Failure } from '../harness/suite/outcome.ts';
import type { TestResult } from '../results/model.ts';

/**
 * The tests with the rules that their failures are about. A row of a table fails over whatever goes wrong on its way, and was written for one
 * rule only: what is different from the reference tells which of the broken ones it is. What broke in a run did break.
 */
export function withRightRules(tests: readonly TestResult[]): readonly TestResult[] {
  const broken = tests.flatMap(({ failure }) => failure?.rule ?? []);
  return tests.map((test) => {
    const rule = test.failure && ruleOf(test.failure, broken);
    return test.failure && rule ? { ...test, failure: { ...test.failure, rule } } : test;
  });
}

function ruleOf({ rule, step, cause }: Failure, broken: readonly BrokenRule[]): BrokenRule | undefined {
  if (!rule || step !== undefined) return rule;
  for (const field of cause?.fields ?? []) {
    const first = [rule, ...broken].find(({ about }) => about?.includes(field));
    if (first) return first;
  }
  return rule;
}
