import type { TestLine } from '../../harness/suite/outcome.ts';
import { knownFailure } from '../../results/known-failure.ts';
import type { Task, TaskResult } from '../../results/model.ts';
import {
  verdictChangeLines,
  triggerLine,
  type KnownVerdicts,
  type GradingTrigger,
} from '../../report/terminal/watch-lines.ts';
import { createRunStatus, type StatusListener } from '../terminal/run-status.ts';
import { reportOptions } from '../terminal/terminal.ts';
import type { WatchContext } from './watch-context.ts';
import { titleNamed } from '../../results/test-title.ts';
import { isAfterCurrentStep } from '../../results/current-step.ts';

export interface ChangeReporterOptions {
  readonly task: Task;
  readonly previous: TaskResult | undefined;
  /** The verdicts of the previous run. */
  readonly previousVerdicts: KnownVerdicts;
  readonly trigger: GradingTrigger;
  /** Called after printing a change, at which point the last report is no longer on screen. */
  readonly onChange: () => void;
}

/**
 * Returns a test listener that updates the status line and, on an interactive terminal, prints newly fixed or broken
 * tests as they finish. The full report replaces this output.
 */
export function createChangeReporter(
  { session, hasKeys }: Pick<WatchContext, 'session' | 'hasKeys'>,
  { task, previous, previousVerdicts, trigger, onChange }: ChangeReporterOptions,
): StatusListener {
  const { root, terminal } = session;
  const status = createRunStatus(terminal, [task], { previous: () => previous });
  const reported = new Set<string>();
  const printChange = (line: TestLine): void => {
    // 'ended' reports the verdict before the search for its cause, and 'end' after it.
    const hasVerdict = line.kind === 'end' || (line.kind === 'ended' && knownFailure(task, line) !== undefined);
    if (!hasKeys || !hasVerdict || reported.has(line.test)) return;
    if (line.verdict !== 'pass' && isAfterCurrentStep(line.test, previous)) return;
    const title = titleNamed(line.test, task.manifest.tests);
    const changes = verdictChangeLines(previousVerdicts, line.test, { title, ...line }, reportOptions(root, terminal));
    if (changes.length === 0) return;
    const isFirst = reported.size === 0;
    reported.add(line.test);
    if (isFirst) terminal.clear();
    terminal.print(isFirst ? [triggerLine(task, trigger, null), '', ...changes] : changes);
    status.redraw();
    onChange();
  };
  return {
    onTest: (_, line) => {
      printChange(line);
      status.onTest(task, line);
    },
    onPreview: (_, line) => {
      printChange(line);
      status.onPreview(task, line);
    },
  };
}
