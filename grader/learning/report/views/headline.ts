import { ValueNames } from '../../../explain/diagram/value-names.ts';
import { NEUTRAL_SUMMARY } from '../../../harness/suite/unexplained.ts';
import type { FailedTestResult } from '../../../grading/results/counterexample.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { readableText } from './readable-text.ts';
import { citeRule } from './rule-text.ts';
import { wrongRowSentence } from './wrong-row-sentence.ts';

type JudgedFailure = Pick<FailedTestResult, 'verdict' | 'failure'>;

/** Says what went wrong in a failed test, as one sentence. */
export function headlineOf(test: FailedTestResult): string {
  const { rename } = new ValueNames([], test.failure.valueNames);
  return escapeText(rename(readableText(storedHeadlineOf(test))));
}

/** For a table row with a wrong outcome and no `purpose`, `summary` is the reason for the expectation. */
export function isWrongRow({ verdict, failure }: JudgedFailure): boolean {
  return verdict === 'fail' && failure.kind === 'row' && failure.got !== undefined;
}

/** Returns the violated rule as `sentence (source)`. */
export function citationOf({ verdict, failure: { rule, purpose } }: JudgedFailure): string | undefined {
  // An error or an incidental check's failure is no violation of the rule that the test was written for.
  return rule && verdict === 'fail' && purpose === undefined ? citeRule(rule) : undefined;
}

/** With a `purpose`, the summary may already say what went wrong, such as that the function never returns a result. */
export function hasRowSentence(test: JudgedFailure): boolean {
  return isWrongRow(test) && (test.failure.purpose === undefined || test.failure.summary === NEUTRAL_SUMMARY);
}

/** Returns the headline with its values as the check stored them. */
export function storedHeadlineOf(test: JudgedFailure): string {
  const { kind, violation, summary } = test.failure;
  if (hasRowSentence(test)) return wrongRowSentence(test.failure).text;
  if (citationOf(test) === undefined) return summary;
  if (violation === undefined) return summary;
  // A name from code keeps its case.
  const sentence = `${violation.replace(/^[a-z](?=[a-z]* )/, (first) => first.toUpperCase())}.`;
  return kind === 'stall' && isOnlyRequirement(violation)
    ? `${sentence} This run doesn't meet that requirement.`
    : sentence;
}

/** A script's expectation usually says what must happen, and not what did. */
function isOnlyRequirement(violation: string): boolean {
  return /\bmust\b/.test(violation) && !/\b(?:but|although|never)\b/.test(violation.replace('must never', 'must'));
}
