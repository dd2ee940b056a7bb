import type { Failure } from '../../harness/suite/outcome.ts';
import { escapeText } from '../../support/escape.ts';
import { shortId } from '../../workbook/task-id.ts';
import { wrap } from './wrap.ts';

/** A longer summary is left to the final report. */
const SUMMARY_LINES_MAX = 4;

/** Formats a failure for display while other tests are still running. */
export function firstFailureLines(task: string, test: string, { summary }: Failure, width: number): readonly string[] {
  const details = wrap(escapeText(summary), width - 3);
  return [
    ...wrap(escapeText(`First failure in ${shortId(task)}: ${test}`), width - 3),
    ...(details.length > SUMMARY_LINES_MAX ? [] : details),
  ].map((line, i) => `${i === 0 ? '✗' : ' '} ${line}`);
}
