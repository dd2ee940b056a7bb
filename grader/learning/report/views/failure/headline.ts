import { escapeText } from '../../../../base/text/escape.ts';
import { capitalize, endSentence } from '../../../../base/text/grammar.ts';
import { ValueNames } from '../../../../explain/diagram/value-names.ts';
import type { Failure } from '../../../../explain/failure.ts';
import type { FailedTestResult } from '../../../../grading/results/counterexample.ts';
import { readableText } from '../../../../explain/transcript/quoted-values.ts';
import { citeRule } from './rule-text.ts';
import { comparedValuesOf, describeDifference } from './difference.ts';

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
  return isWrongRow(test) && (test.failure.purpose === undefined || test.failure.isSummaryNeutral === true);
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

/** Longer values are easier to compare one above the other. */
const VALUES_LENGTH_MAX = 70;
/** A check's own descriptions of both values may fill two lines. */
const DESCRIPTIONS_LENGTH_MAX = 140;

export interface WrongRowSentence {
  readonly text: string;
  /** Whether the sentence includes the actual and the expected value. */
  readonly hasValues: boolean;
}

/** Says what was wrong with an example's outcome. */
export function wrongRowSentence(failure: Failure): WrongRowSentence {
  const row = failure.rows?.[0];
  const { got = '', expected } = describeDifference(row ?? failure);
  const { kind, field = '', details } = row?.mismatch ?? {};
  const call =
    typeof details?.['call'] === 'string' && !details['call'].startsWith('parts.') ? details['call'] : undefined;
  if (expected === undefined && !got.includes('\n'))
    return { text: toSentence(withSubject(got, call), failure), hasValues: true };
  // A long description starts with its summary.
  if (expected === undefined)
    return { text: toSentence(withSubject(got.split(/:?\n/)[0] ?? '', call), failure), hasValues: false };
  const { got: actual, expected: wanted } = (row && comparedValuesOf(row)) ?? {};
  const hasValues = actual !== undefined && wanted !== undefined && actual.length + wanted.length <= VALUES_LENGTH_MAX;
  if (kind === 'state')
    return {
      text: `${call ? `After ${call}` : 'At the end'}, ${field} is ${hasValues ? `${actual}, but it should be ${wanted}` : 'wrong'}.`,
      hasValues,
    };
  if (kind !== 'result') return describedSentence(failure, got, expected);
  const outcome =
    field === '' ? `${actual}, but should return ${wanted}` : `${field} ${actual}, but it should be ${wanted}`;
  return { text: `${call ?? 'The last call'} returned ${hasValues ? outcome : 'a wrong result'}.`, hasValues };
}

/** For a check that describes both values itself. Its row may name a part of the result, such as a report's metric. */
function describedSentence({ rows, during }: Failure, got: string, expected: string): WrongRowSentence {
  const part = rows?.[0]?.name;
  if (part === undefined || part === during) return { text: 'Your code gave a wrong result.', hasValues: false };
  const values = got + expected;
  const hasValues = values.length <= DESCRIPTIONS_LENGTH_MAX && !values.includes('\n');
  return {
    text: `For the ${part}, your code gave ${hasValues ? `${got}; expected ${expected}` : 'a wrong result'}.`,
    hasValues,
  };
}

/** A check's message calls the submission “it”, sometimes after the label of a step. A headline has no antecedent. */
function withSubject(message: string, call: string | undefined): string {
  return message.replace(
    /^((?:call|event|entry|findExpired) #?\d+(?: \(.*?\))?: )?(its?) /,
    (_match, label: string = '', pronoun: string) => `${label}${pronoun === 'its' ? 'your' : (call ?? 'your code')} `,
  );
}

/** A name from code keeps its case. */
function toSentence(text: string, { path }: Failure): string {
  const [word = ''] = /^[a-z]+(?=[ ,])/.exec(text) ?? [];
  const isFunction = path?.calls.some(({ functions }) => functions.includes(word));
  const capitalized = word === '' || isFunction ? text : capitalize(text);
  return endSentence(capitalized);
}
