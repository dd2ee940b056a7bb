import { logLines } from '../../../explain/transcript/event-log.ts';
import type { Fact, FailureView } from '../views/failure-view.ts';
import { TEXT } from '../views/shared-texts.ts';
import { historyLines } from './history-lines.ts';
import { plain } from './paint.ts';
import { wrapHanging } from './wrap.ts';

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
