import { canonicalText, isEqual, isRecord } from '../../../../harness/kernel/plain.ts';
import { findInPresentations } from '../../../../harness/protocol/registry.ts';
import { differingPartsOf, SIDE_LENGTH_MAX, type Sides } from '../../../../harness/protocol/value-differences.ts';
import { abridgedValue } from '../../../../harness/protocol/value-text.ts';
import type { FailedRow } from '../../../../harness/suite/failure-facts.ts';
import { findLiterals, readableText } from '../../../../explain/transcript/quoted-values.ts';

type Difference = Pick<FailedRow, 'got' | 'expected'>;
type Source = Difference & Pick<FailedRow, 'mismatch' | 'difference' | 'formatted'>;

/** Formats the actual and expected value of a table row or violation alike, and so that their difference is visible. */
export function describeDifference(source: Source): Difference {
  const { mismatch, difference } = source;
  const short = shortValuesOf(source);
  if (short) return withSubject(source, short);
  if (difference) return { got: difference.got, expected: difference.expected };
  const full = fullValuesOf(source);
  const described = full ? withSubject(source, full) : (source.formatted ?? describeQuotedValues(source));
  return listsSomeFields(source) && !isEqual(mismatch?.actual, mismatch?.expected)
    ? { ...described, expected: `a result that includes ${abridgedValue(mismatch?.expected)}` }
    : described;
}

/** Returns the two values that a row has compared, without their name, if its report shows both of them whole. */
export function comparedValuesOf(source: Source): Sides | undefined {
  const short = shortValuesOf(source);
  if (short) return short;
  if (source.difference) return source.difference.whole;
  return listsSomeFields(source) ? undefined : fullValuesOf(source);
}

/** Puts the name of the compared value before both of a row's values. */
function withSubject({ mismatch }: Source, { got, expected }: Sides): Sides {
  const { kind, field = '' } = mismatch ?? {};
  const subject = kind === 'state' ? field : field === '' ? 'result' : `result.${field}`;
  return { got: `${subject} ${got}`, expected: `${subject} ${expected}` };
}

/** Whether the row expects an object as its result. It then lists only the fields that it checks. */
function listsSomeFields({ mismatch }: Source): boolean {
  return mismatch?.kind === 'result' && !mismatch.field && isRecord(mismatch.expected);
}

function fullValuesOf({ mismatch }: Source): Sides | undefined {
  const { kind, actual, expected } = mismatch ?? {};
  if ((kind !== 'state' && kind !== 'result') || actual === undefined || expected === undefined) return undefined;
  if (isEqual(actual, expected)) return undefined;
  const format = abridgedValue(actual) === abridgedValue(expected) ? canonicalText : abridgedValue;
  return { got: format(actual), expected: format(expected) };
}

/** Returns a state field's values in the protocol's short form, unless that hides the difference. */
function shortValuesOf({ mismatch }: Source): Sides | undefined {
  const { kind, field = '', actual, expected: wanted } = mismatch ?? {};
  if (kind !== 'state' || actual === undefined || wanted === undefined) return undefined;
  const [got, expected] = [actual, wanted].map((value) => shortFormOf(field, value));
  return got !== undefined && expected !== undefined && got !== expected ? { got, expected } : undefined;
}

function shortFormOf(field: string, value: unknown): string | undefined {
  try {
    return findInPresentations(({ adapter }) => adapter.value?.(field, value));
  } catch {
    // The submission may have stored anything in the field.
    return undefined;
  }
}

/** Formats the values that an author's check has quoted in its message. */
function describeQuotedValues({ got, expected, mismatch }: Source): Difference {
  if (got === undefined || expected === undefined)
    return {
      ...(got !== undefined && { got: readableText(got) }),
      ...(expected && { expected: readableText(expected) }),
    };
  const readable = { got: readableText(got), expected: readableText(expected) };
  const isLong = Math.max(readable.got.length, readable.expected.length) > SIDE_LENGTH_MAX;
  const shown = (isLong && !mismatch && reduceToParts(got, expected)) || readable;
  return shown.got === shown.expected ? { got, expected } : shown;
}

/** If each text ends with its only collection, replaces the two collections with their differing parts. */
function reduceToParts(got: string, expected: string): Sides | undefined {
  const [gotValue, expectedValue] = [got, expected].map((text) => {
    const [only, ...others] = findLiterals(text).filter(({ value }) => typeof value === 'object');
    return only?.end === text.length && others.length === 0
      ? { lead: text.slice(0, only.start), value: only.value }
      : undefined;
  });
  return gotValue && expectedValue && differingPartsOf(gotValue, expectedValue);
}
