import { escapeText } from '../../../../base/text/escape.ts';
import { progressBar } from '../../../../learning/report/terminal/progress-bar.ts';
import type { CommandContext } from '../../command-context.ts';

const STATUS_LINE_MS = 30_000;

/** Updates the status line. Without a terminal, prints a line at intervals. */
export function progressReporter({ terminal }: CommandContext, total: number): (id: string) => void {
  let done = 0;
  let printedAtMs = performance.now();
  return (id) => {
    done += 1;
    const line = `${progressBar(done, total)}  ${escapeText(id)}`;
    terminal.status(line);
    if (terminal.hasStatusLine || performance.now() - printedAtMs < STATUS_LINE_MS) return;
    printedAtMs = performance.now();
    terminal.note(line);
  };
}
