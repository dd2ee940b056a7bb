import { escapeText } from '../../../base/text/escape.ts';
import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import { wrap } from '../../../learning/report/terminal/wrap.ts';
import type { CommandContext } from '../command-context.ts';

/** Prints why the learner's file failed to load and returns the matching exit code. */
export function reportLoadError(
  { terminal }: CommandContext,
  { message, frame }: { readonly message: string; readonly frame?: string },
): ExitCode {
  terminal.print([
    ...wrap(escapeText(message), terminal.width),
    ...(frame === undefined ? [] : ['', ...frame.split('\n').map(escapeText)]),
  ]);
  return exitCodes.notLoaded;
}
