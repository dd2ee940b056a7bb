import { shrinkToFit, truncateText } from './truncate.ts';
import type { CardTest, ReportCard } from './report-card.ts';
import { testKey, type TestCode } from './test-code.ts';

/** Exercism fails a run whose results file is larger. */
const FILE_BYTES_MAX = 500_000;
const OUTPUT_MAX = 500;
const OUTPUT_NOTICE = '\nOutput was truncated. Please limit to 500 chars';
/** The limit is 65,535 bytes, and a UTF-16 unit takes at most three. */
const MESSAGE_MAX = 65_535 / 3;

/**
 * Builds Exercism's `results.json`, version 3. The status is `error` if the submission didn't load, and after a grader
 * error or an interruption.
 */
export function exercism({ noGradeReason, summary, isLoaded, tests, points, maxPoints }: ReportCard, code: TestCode) {
  if (noGradeReason !== null || !isLoaded)
    return { version: 3, status: 'error', message: truncateText(summary, MESSAGE_MAX) };
  // Exercism shows the first failure, so only the other tests' texts make room.
  const shown = tests.find(({ outcome }) => outcome !== 'passed');
  return shrinkToFit(
    (maxLength) => ({
      version: 3,
      status: points === maxPoints ? 'pass' : 'fail',
      message: null,
      tests: tests.map((test) =>
        resultOf(
          test,
          code.get(testKey(test.task, test.name)),
          test === shown ? MESSAGE_MAX : Math.min(maxLength, MESSAGE_MAX),
        ),
      ),
    }),
    (document) => Buffer.byteLength(JSON.stringify(document, null, 2)) < FILE_BYTES_MAX,
  );
}

function resultOf({ label, outcome, message, output }: CardTest, code: string | undefined, maxLength: number) {
  const printed = truncateText(output, OUTPUT_MAX, OUTPUT_NOTICE);
  return {
    name: label,
    status: outcome === 'passed' ? 'pass' : 'fail',
    message: message === '' ? null : truncateText(message, maxLength),
    output: output === '' ? null : truncateText(printed, maxLength),
    ...(code !== undefined && { test_code: truncateText(code, maxLength) }),
  };
}
