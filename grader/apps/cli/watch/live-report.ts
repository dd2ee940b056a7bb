import type { TestLine } from '../../../harness/suite/outcome.ts';
import { blankLine, type Block } from '../../../learning/report/terminal/layout/blocks.ts';
import {
  type KnownVerdicts,
  type GradingTrigger,
  triggerLine,
  newPassLines,
} from '../../../learning/report/terminal/watch-lines.ts';
import type { Task } from '../../../grading/results/model.ts';
import { titleNamed } from '../../../grading/results/test-title.ts';
import { type EarlyFailureOptions, type EarlyFailure, createEarlyFailure } from '../actions/early-failure.ts';
import { createRunStatus, type RunStatusLine } from '../terminal/run-status.ts';
import { reportOptions } from '../terminal/terminal.ts';
import type { WatchContext } from './watch-context.ts';

export interface LiveReportOptions extends Pick<EarlyFailureOptions, 'worker' | 'hashes'> {
  readonly task: Task;
  /** The verdicts of the previous run. */
  readonly previousVerdicts: KnownVerdicts;
  readonly trigger: GradingTrigger;
  /** Called when the last report is no longer on screen. */
  readonly onReplace: () => void;
}

export interface LiveReport {
  readonly status: RunStatusLine;
  readonly onTest: (line: TestLine) => void;
  readonly early?: EarlyFailure;
  /** Fits the explained failure, if there is one yet, to the window's new size. */
  readonly onResize?: () => void;
}

/**
 * Shows a grading in progress: the status line and, on an interactive terminal, the tests that have begun to pass, and
 * then the explained failure. The full report replaces this output.
 */
export function createLiveReport(
  { context, hasKeys }: Pick<WatchContext, 'context' | 'hasKeys'>,
  { task, previousVerdicts, trigger, onReplace, worker, hashes }: LiveReportOptions,
): LiveReport {
  const { root, terminal } = context;
  const status = createRunStatus(terminal, [task]);
  if (!hasKeys) return { status, onTest: (line) => status.onTest(task, line) };
  const header = triggerLine(task, trigger, null);
  let hasFailure = false;
  let hasPrinted = false;
  let shown: (() => readonly Block[]) | undefined;
  const clear = (): void => {
    terminal.clear();
    onReplace();
  };
  const printPass = (test: string): void => {
    const lines = newPassLines(
      previousVerdicts.get(test),
      titleNamed(test, task.manifest.tests),
      reportOptions(root, terminal),
    );
    if (lines.length === 0) return;
    if (!hasPrinted) clear();
    terminal.print(hasPrinted ? lines : [header, '', ...lines]);
    hasPrinted = true;
    status.redraw();
  };
  const show = (report: () => readonly Block[]): void => {
    shown = report;
    clear();
    status.showAbove([{ kind: 'trigger', lines: [header] }, blankLine(), ...report()]);
  };
  return {
    status,
    early: createEarlyFailure(context, { worker, hashes, show }),
    onResize: () => shown && show(shown),
    onTest: (line) => {
      if (line.kind === 'end') hasFailure ||= line.verdict !== 'pass';
      if (line.kind === 'end' && !hasFailure) printPass(line.test);
      status.onTest(task, line);
    },
  };
}
