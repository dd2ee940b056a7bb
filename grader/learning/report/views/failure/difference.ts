import { canonicalText } from '../../../../harness/kernel/plain.ts';
import { findInPresentations } from '../../../../harness/protocol/registry.ts';
import { differingParts } from '../../../../harness/protocol/value-differences.ts';
import type { FailedRow } from '../../../../harness/suite/failure-facts.ts';
import { findLiterals, readableText } from './readable-text.ts';

type Difference = Pick<FailedRow, 'got' | 'expected'>;
type Source = Difference & Pick<FailedRow, 'mismatch' | 'difference'>;

/** A longer value doesn't fit on its line, so only its differing parts are shown. */
const WHOLE_LENGTH_MAX = 66;

/** Formats the actual and expected value of a table row or violation alike, and so that their difference is visible. */
export function describeDifference(source: Source): Difference {
  const { got, expected } = inShortForm(source) ?? source.difference ?? withSubject(source);
  if (got === undefined || expected === undefined)
    return {
      ...(got !== undefined && { got: readableText(got) }),
      ...(expected && { expected: readableText(expected) }),
    };
  const readable = { got: readableText(got), expected: readableText(expected) };
  const isLong = Math.max(readable.got.length, readable.expected.length) > WHOLE_LENGTH_MAX;
  const shown = (isLong && !source.mismatch && reduceToParts(got, expected)) || readable;
  return shown.got === shown.expected ? { got, expected } : shown;
}

/** Returns a state field's values in the protocol's short form, unless that hides the difference. */
function inShortForm({ mismatch }: Source): Difference | undefined {
  const { kind, field = '', actual, expected } = mismatch ?? {};
  if (kind !== 'state' || actual === undefined || expected === undefined) return undefined;
  const [shortActual, shortExpected] = [actual, expected].map((value) => shortFormOf(field, value));
  return shortActual !== undefined && shortExpected !== undefined && shortActual !== shortExpected
    ? { got: `${field} ${shortActual}`, expected: `${field} ${shortExpected}` }
    : undefined;
}

function shortFormOf(field: string, value: unknown): string | undefined {
  try {
    return findInPresentations(({ adapter }) => adapter.value?.(field, value));
  } catch {
    // The submission may have stored anything in the field.
    return undefined;
  }
}

/** Puts the name of the compared value before both of a row's values. */
function withSubject(source: Source): Difference {
  const { kind, field = '', actual, expected } = source.mismatch ?? {};
  if ((kind !== 'state' && kind !== 'result') || expected === undefined) return source;
  const subject = kind === 'state' ? field : field === '' ? 'result' : `result.${field}`;
  const expectedText = canonicalText(expected);
  // A row lists only the fields that it checks.
  const isPartial = subject === 'result' && expectedText.startsWith('{');
  const named = isPartial ? `a result that includes ${expectedText}` : `${subject} ${expectedText}`;
  if (actual === undefined) return isPartial ? { ...source, expected: named } : source;
  return canonicalText(actual) === expectedText
    ? source
    : { got: `${subject} ${canonicalText(actual)}`, expected: named };
}

/** If each text ends with its only collection, replaces the two collections with their differing parts. */
function reduceToParts(got: string, expected: string): Required<Difference> | undefined {
  const [gotValue, expectedValue] = [got, expected].map((text) => {
    const [only, ...others] = findLiterals(text).filter(({ value }) => typeof value === 'object');
    return only?.end === text.length && others.length === 0 ? only : undefined;
  });
  if (!gotValue || !expectedValue) return undefined;
  const parts = differingParts(gotValue.value, expectedValue.value);
  if (parts.got === '') return undefined;
  return {
    got: got.slice(0, gotValue.start) + parts.got,
    expected: expected.slice(0, expectedValue.start) + parts.expected,
  };
}
