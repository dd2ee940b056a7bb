import { canonicalText } from '../../harness/kernel/plain.ts';
import { findInPresentations } from '../../harness/protocol/registry.ts';
import type { FailedRow } from '../../harness/suite/outcome.ts';

type Difference = Pick<FailedRow, 'got' | 'expected'>;

/**
 * Formats a table row's actual and expected value alike, in the protocol's short form unless that hides the difference.
 */
export function describeDifference(row: Difference & Pick<FailedRow, 'mismatch'>): Difference {
  const { kind, field = '', actual, expected } = row.mismatch ?? {};
  if ((kind !== 'state' && kind !== 'result') || actual === undefined || expected === undefined) return row;
  const subject = kind === 'state' ? field : field === '' ? 'result' : `result.${field}`;
  const [shortActual, shortExpected] = [actual, expected].map((value) => shortFormOf(field, value));
  return kind === 'state' && shortActual !== undefined && shortExpected !== undefined && shortActual !== shortExpected
    ? { got: `${subject} ${shortActual}`, expected: `${subject} ${shortExpected}` }
    : { got: `${subject} ${canonicalText(actual)}`, expected: `${subject} ${canonicalText(expected)}` };
}

function shortFormOf(field: string, value: unknown): string | undefined {
  try {
    return findInPresentations(({ formatter }) => formatter.value?.(field, value));
  } catch {
    // The submission may have stored anything in the field.
    return undefined;
  }
}
