import { OUTPUT_LINES } from '../../../harness/suite/monitored-code-host.ts';
import { isNotWritten } from '../../../grading/results/verdicts.ts';
import type { TestResult } from '../../../grading/results/model.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { titleOf } from '../../../grading/results/test-title.ts';

/** The console output of one test. */
export interface PrintedView {
  readonly heading: string;
  readonly lines: readonly string[];
}

/** Collects the output of tests that passed or stopped at a stub. A failure shows its own output. */
export function printedViews(tests: readonly TestResult[]): readonly PrintedView[] {
  return tests.flatMap((test) => printedIn(test, isNotWritten(test) ? test.failure?.output : test.output));
}

/** Returns no view if there are no lines. */
export function printedIn(test: TestResult, lines: readonly string[] = []): readonly PrintedView[] {
  if (lines.length === 0) return [];
  const limit = lines.length < OUTPUT_LINES ? '' : ` (first ${OUTPUT_LINES} lines)`;
  return [{ heading: escapeText(`Printed in “${titleOf(test)}”${limit}`), lines: lines.map(escapeText) }];
}
