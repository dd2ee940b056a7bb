import { logLines } from '../../../explain/transcript/event-log.ts';
import type { CauseView } from '../views/failure/cause-view.ts';
import type { Fact, FailureView } from '../views/failure/failure-view.ts';
import { TEXT } from '../views/shared-texts.ts';
import { historyLines } from './history-lines.ts';
import { plain, type Layout } from './layout/paint.ts';
import { wrapHanging, wrap, wrapAfter } from './layout/wrap.ts';

/** Formats a test failure. If `replayCommand` is given, it is printed instead of the run's events (`schedule`). */
export function failureLines(failure: FailureView, width: number, replayCommand?: string): readonly string[] {
  const { summary, facts, history, runSize, schedule, output } = failure;
  const lines: string[] = [];
  const append = (text: string): void => {
    for (const line of text.split('\n'))
      lines.push(...wrapHanging(line, width, ' '.repeat(line.length - line.trimStart().length + 2)));
  };
  append(summary);
  for (const fact of facts) append(factLine(fact));
  if (history) lines.push('', ...historyLines(history, { width, paint: plain }), '');
  if (runSize !== '') append(schedule.length > 0 && replayCommand === undefined ? `${runSize}:` : runSize);
  if (replayCommand === undefined) for (const line of logLines(schedule)) append(`  ${line}`);
  else append(`Step by step: ${replayCommand}`);
  if (output.length > 0) append(`${TEXT.itPrinted}:`);
  for (const line of output) append(`  ${line}`);
  return lines;
}

/** Pads labels so that actual and expected values line up. */
function factLine({ label, text, isCode }: Fact): string {
  const head = `${label}:`;
  return `${isCode ? head.padEnd('Expected:'.length) : head} ${text}`;
}

const COLUMN_GAP = 2;
/** The caller indents all lines by this much; facts are indented a second time. */
const INDENT = 2;

/** Formats the function at fault with its actual and expected behaviour. */
export function causeLines({ lead, place, facts }: CauseView, { width, paint }: Layout): readonly string[] {
  const column = Math.max(0, ...facts.map(({ label }) => label.length + 1)) + COLUMN_GAP;
  const factLines = facts.flatMap(({ label, text }) =>
    wrapAfter(' '.repeat(INDENT) + `${label}:`.padEnd(column), text, width - INDENT),
  );
  return [...wrap(`${lead}: ${place}`, width - INDENT).map((line) => paint.strong(line)), ...factLines];
}
