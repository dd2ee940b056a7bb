import { cut } from './cut.ts';
import type { CardTest, ReportCard } from './report-card.ts';
import { testKey, type TestCode } from './test-code.ts';

const OUTPUT_MAX = 500;
const OUTPUT_NOTICE = '\nOutput was truncated. Please limit to 500 chars';
/** 65,535 bytes; a UTF-16 unit takes three at most. */
const MESSAGE_MAX = 65_535 / 3;

/** `results.json` of a test runner, version 3. `error` says that no test has a result. */
export function exercism({ withheld, summary, isLoaded, tests, points, maxPoints }: ReportCard, code: TestCode) {
  if (withheld !== null || !isLoaded) return { version: 3, status: 'error', message: cut(summary, MESSAGE_MAX) };
  return {
    version: 3,
    status: points === maxPoints ? 'pass' : 'fail',
    message: null,
    tests: tests.map((test) => resultOf(test, code.get(testKey(test.task, test.name)))),
  };
}

function resultOf({ label, outcome, message, output }: CardTest, code: string | undefined) {
  return {
    name: label,
    status: outcome === 'passed' ? 'pass' : 'fail',
    message: message === '' ? null : cut(message, MESSAGE_MAX),
    output: output === '' ? null : cut(output, OUTPUT_MAX, OUTPUT_NOTICE),
    ...(code !== undefined && { test_code: code }),
  };
}
