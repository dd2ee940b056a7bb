import { isEqual } from '../../../harness/kernel/plain.ts';
import type { TaskResult } from '../../../grading/results/model.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { replayedRuns } from '../views/replayed-runs.ts';
import { linesByEvent, type TranscriptLine } from '../views/transcript-columns.ts';
import type { ReportOptions } from './paint.ts';
import { wrapEscaped } from './transcript-lines.ts';
import { wrap } from './wrap.ts';
import { titleOf } from '../../../grading/results/test-title.ts';

/** Number of lines shown from the point where two runs diverge. */
const LINES_SHOWN = 12;
const INDENT = '  ';

/**
 * Shows where each of the submission's runs diverges from the reference solution's run with the same seed. `own` is
 * the submission's transcript, and `own.during` names its scenario.
 */
export function divergenceLines(
  task: TaskResult,
  reference: TaskResult,
  { paint, width }: ReportOptions,
): readonly string[] {
  return replayedRuns(task, reference).flatMap(({ test, own, reference: referenceRun }, i) => {
    const during = escapeText(`${own.during}${own.seed === undefined ? '' : `, seed ${own.seed}`}`);
    const head = [
      ...(i > 0 ? [''] : []),
      ...wrap(escapeText(titleOf(test)), width).map(paint.strong),
      ...wrap(during, width - INDENT.length).map((line) => INDENT + line),
    ];
    if (!referenceRun) return [...head, `${INDENT}The reference solution has no such run.`];
    const [actual, expected] = [linesByEvent(own), linesByEvent(referenceRun)];
    const from = (actual.length > expected.length ? actual : expected).findIndex(
      (_, n) => !isEqual(actual[n], expected[n]),
    );
    if (from < 0) return [...head, `${INDENT}${paint.good('Your code does the same as the reference solution.')}`];
    const excerpt = (events: readonly (readonly TranscriptLine[])[]): readonly string[] => {
      const rest = events
        .slice(from)
        .flat()
        .slice(0, LINES_SHOWN)
        .flatMap((line) => wrapLine(line, width));
      return rest.length > 0 ? rest : [`${INDENT}(the run is over)`];
    };
    return [
      ...head,
      `${INDENT}The runs are identical up to this point. Then ${paint.bad('your code')}:`,
      ...excerpt(actual),
      `${INDENT}and ${paint.good('the reference')}:`,
      ...excerpt(expected),
    ];
  });
}

function wrapLine({ margin, text }: TranscriptLine, width: number): readonly string[] {
  const head = INDENT + margin;
  return wrapEscaped(text, width - head.length).map((one, i) => (i === 0 ? head : ' '.repeat(head.length)) + one);
}
