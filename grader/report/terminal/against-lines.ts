import type { TaskResult } from '../../results/model.ts';
import { escapeText } from '../../support/escape.ts';
import { replayedRuns } from '../views/replayed-runs.ts';
import type { ReportOptions } from './paint.ts';
import { transcriptLine } from './story-lines.ts';
import { wrap } from './wrap.ts';

/** So many lines are shown from where two runs part. */
const LINES_SHOWN = 12;
const INDENT = '  ';

/** Where each run of the learner's code does something else than the reference's of the same seed, and what. */
export function againstLines(
  task: TaskResult,
  reference: TaskResult,
  { paint, width }: ReportOptions,
): readonly string[] {
  return replayedRuns(task, reference).flatMap(({ test, told, reference: other }, i) => {
    const during = escapeText(`${told.during}${told.seed === undefined ? '' : `, seed ${told.seed}`}`);
    const head = [
      ...(i > 0 ? [''] : []),
      ...wrap(escapeText(test.name), width).map(paint.strong),
      ...wrap(during, width - INDENT.length).map((line) => INDENT + line),
    ];
    if (!other) return [...head, `${INDENT}The reference has no such run.`];
    const length = Math.max(told.lines.length, other.lines.length);
    const at = Array.from({ length }, (_, n) => n).find((n) => told.lines[n] !== other.lines[n]);
    if (at === undefined) return [...head, `${INDENT}${paint.good('Your code does the same as the reference.')}`];
    // A line that goes on with an event belongs to the event's first.
    const from = Math.max(
      0,
      Math.min(
        ...[told, other].map(({ lines }) =>
          lines.slice(0, at + 1).findLastIndex((line) => /^ *(?:#\d+ +)?\d+ ms {2}/.test(line)),
        ),
      ),
    );
    const shown = (lines: readonly string[]): readonly string[] => {
      const rest = lines
        .slice(from, from + LINES_SHOWN)
        .flatMap((line) => transcriptLine(line, width - INDENT.length).map((one) => INDENT + one));
      return rest.length > 0 ? rest : [`${INDENT}(the run is over)`];
    };
    return [
      ...head,
      `${INDENT}Both do the same until here. Then ${paint.bad('your code')}:`,
      ...shown(told.lines),
      `${INDENT}and ${paint.good('the reference')}:`,
      ...shown(other.lines),
    ];
  });
}
