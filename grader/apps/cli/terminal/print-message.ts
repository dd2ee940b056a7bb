import { escapeText } from '../../../base/text/escape.ts';
import { wrap } from '../../../learning/report/terminal/layout/wrap.ts';
import type { CommandContext } from '../command-context.ts';

/** Clears the status line and prints a message, escaped and wrapped. */
export function printMessage({ terminal }: CommandContext, message: string): void {
  terminal.status(null);
  terminal.print(wrap(escapeText(message), terminal.width));
}
