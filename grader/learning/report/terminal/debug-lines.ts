import type { TestResult } from '../../../grading/results/model.ts';
import { escapeText } from '../../../base/text/escape.ts';
import type { ReportOptions } from './layout/paint.ts';
import { wrap, wrapAfter } from './layout/wrap.ts';

/** The default Node.js inspector port, which debuggers discover automatically. */
export const DEBUG_PORT = 9229;

const LABEL_WIDTH = 10;

export interface PausedRun {
  /** The inspector's URL, such as `ws://127.0.0.1:9229/0f2c…`. */
  readonly url: string;
  readonly test: TestResult;
  /** Display path of the learner's file. */
  readonly file: string;
}

/** Formats instructions for attaching a debugger to the paused run. */
export function attachDebuggerLines(
  { url, test, file }: PausedRun,
  { width, paint }: ReportOptions,
): readonly string[] {
  const address = new URL(url).host;
  const isDefaultPort = address.endsWith(`:${DEBUG_PORT}`);
  const chrome = `open chrome://inspect${isDefaultPort ? '' : `, add ${address} under “Configure”`}, and choose “inspect” under Remote Target`;
  const debuggers = [
    ['Chrome', chrome],
    ['VS Code', `attach to ${address}; “Debug the last failure of this task” in Run and Debug does this for you`],
    ['Terminal', `node inspect ${address}, which shows your code without its types`],
    ['Others', url],
  ] as const;
  return [
    '',
    ...wrap(`${describePause(test)} Connect a debugger:`, width).map(paint.strong),
    ...debuggers.flatMap(([label, text]) => wrapAfter(`  ${label.padEnd(LABEL_WIDTH)}`, text, width)),
    ...wrap(
      `Execution pauses at a “debugger” statement. Step into (F11, or step in a terminal) twice to enter ${escapeText(file)}. Press Ctrl-C to quit.`,
      width,
    ),
  ];
}

/**
 * Explains where the run is paused. `failure.rows` is set for a table test, and `stopBefore.isExact` if the failing
 * step itself calls the learner's code.
 */
function describePause({ verdict, failure }: TestResult): string {
  if (verdict === 'timeout' || verdict === 'memory' || verdict === 'crashed')
    return 'Paused before the call to your code that did not return.';
  if (verdict === 'pass')
    return 'This run violates no rule. Paused before the first call in the last step that runs your code.';
  if (failure?.kind === 'row') return 'Paused before the call to your code that gives the wrong result.';
  if (failure?.stopBefore?.isExact) return 'Paused before the call to your code in which the failure occurs.';
  return 'The failing step does not call your code. Paused before the most recent call to it.';
}
