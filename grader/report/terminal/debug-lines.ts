import type { TestResult } from '../../results/model.ts';
import { escapeText } from '../../support/escape.ts';
import type { ReportOptions } from './paint.ts';
import { wrap } from './wrap.ts';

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
  const chrome = `open chrome://inspect${isDefaultPort ? '' : `, add ${address} by “Configure”`}, and choose “inspect” under Remote Target`;
  const debuggers = [
    ['Chrome', chrome],
    ['VS Code', `attach to ${address}; “Debug the last failure of this task” in Run and Debug does all of it`],
    ['Terminal', `node inspect ${address}, which shows your code without its types`],
    ['Others', url],
  ] as const;
  return [
    '',
    ...wrap(`${describePause(test)} Connect a debugger:`, width).map(paint.strong),
    ...debuggers.flatMap(([label, text]) => {
      const [first = '', ...rest] = wrap(text, width - LABEL_WIDTH - 2);
      return [`  ${label.padEnd(LABEL_WIDTH)}${first}`, ...rest.map((line) => ' '.repeat(LABEL_WIDTH + 2) + line)];
    }),
    ...wrap(
      `It stops at a line that says “debugger”. Step into (F11, or step in a terminal) twice, to the call below and into it: you are in ${escapeText(file)}, just before it happens. Ctrl-C ends this.`,
      width,
    ),
  ];
}

function describePause({ verdict, failure }: TestResult): string {
  if (verdict === 'timeout' || verdict === 'memory' || verdict === 'crashed')
    return 'The run has stopped before the call of your code that did not return.';
  if (verdict === 'pass')
    return 'No rule breaks in this run. It has stopped before the first call of your code in the last step that calls it.';
  if (failure?.rows) return 'The run has stopped before the call of your code that gives the wrong answer.';
  if (failure?.stopBefore?.isExact)
    return 'The run has stopped before the call of your code during which this happens.';
  return 'Your code is not called in the step at which this shows. The run has stopped before its last call before that step.';
}
